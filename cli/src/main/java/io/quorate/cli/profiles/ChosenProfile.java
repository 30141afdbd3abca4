package io.quorate.cli.profiles;

import io.quorate.client.Profiles;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The profile that a command uses.
 *
 * @param description its name and file, for messages
 * @param isDefault whether neither an option nor a variable has named it
 */
record ChosenProfile(String description, ClientSettings settings, boolean isDefault) {
    static final String OPTION = "--profile";
    static final String VARIABLE = Profiles.NAME_VARIABLE;

    /**
     * The profile that the option names, or else the variable, or else the file as its default.
     *
     * @throws OperatorException if that profile does not exist, or the file has an error
     */
    static Optional<ChosenProfile> of(
            Optional<String> option, Map<String, String> environment, List<ClientSetting> known) {
        Optional<String> named =
                option.or(() -> Optional.ofNullable(environment.get(VARIABLE)).filter(name -> !name.isEmpty()));
        if (named.isPresent()) {
            return named.filter(name -> !name.equals(ProfileFile.NO_PROFILE))
                    .map(name ->
                            in(ProfileFile.read(environment, known), name, option.isPresent() ? OPTION : VARIABLE));
        }
        if (ProfileFile.locate(environment).isEmpty()) {
            return Optional.empty();
        }
        ProfileFile file = ProfileFile.read(environment, known);
        if (!environment.getOrDefault(ProfileFile.VARIABLE, "").isEmpty() && !FileErrors.exists(file.path())) {
            // Otherwise a mistyped path would send the command to the local node.
            throw OperatorException.usage("there is no file " + file.path() + ": check " + ProfileFile.VARIABLE);
        }
        return file.defaultName()
                .map(name -> in(file, name, "the default profile"))
                .map(chosen -> new ChosenProfile(chosen.description(), chosen.settings(), true));
    }

    static ChosenProfile in(ProfileFile file, String name, String origin) {
        return new ChosenProfile(file.describe(name), file.resolved(name, origin), false);
    }
}
