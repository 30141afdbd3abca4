package io.quorate.crypto.signature;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The supported signature schemes. Each is implemented by the fastest library that works on this machine. */
public final class SignatureSchemes {
    /**
     * The schemes of keys. A plus sign joins two schemes of which both must hold. Genesis files may also name several,
     * with commas between them: then keys of all of them vote.
     */
    public static final List<String> IDS = List.of(
            BouncyCastleEd25519.ID,
            BouncyCastleMlDsa.ID,
            BouncyCastleFalcon.ID,
            BouncyCastleEd25519.ID + "+" + BouncyCastleMlDsa.ID,
            BouncyCastleEd25519.ID + "+" + BouncyCastleFalcon.ID);

    private static final Pattern SHORT_FALCON = Pattern.compile("falcon-1024(?!-)");
    private static final BouncyCastleEd25519 ED25519_REFERENCE = new BouncyCastleEd25519();
    private static final BouncyCastleMlDsa ML_DSA_REFERENCE = new BouncyCastleMlDsa();

    /** The schemes that were asked for, as loading a native one takes time. */
    private static final ConcurrentMap<String, LibraryScheme> LOADED = new ConcurrentHashMap<>();

    private SignatureSchemes() {}

    /** Ed25519 (RFC 8032), the scheme of nodes. Each chain accepts its transactions. */
    public static SignatureScheme ed25519() {
        return Ed25519.BEST;
    }

    /** The scheme of this name, if there is one. {@code falcon-1024} is short for {@code falcon-1024-round3}. */
    public static Optional<SignatureScheme> byId(String name) {
        String id = fullId(name);
        return isKnown(id) ? Optional.of(load(id)) : Optional.empty();
    }

    private static String fullId(String name) {
        return SHORT_FALCON.matcher(name).replaceAll(BouncyCastleFalcon.ID);
    }

    private static boolean isKnown(String id) {
        List<String> parts = List.of(id.split(",", -1));
        return IDS.containsAll(parts) && parts.stream().distinct().count() == parts.size();
    }

    /**
     * A scheme with signatures that depend on seed and message only, so that simulated runs can be
     * repeated. Not for real keys.
     */
    public static Optional<SignatureScheme> deterministic(String name) {
        String id = fullId(name);
        return isKnown(id) ? Optional.of(deterministicScheme(id)) : Optional.empty();
    }

    private static LibraryScheme deterministicScheme(String id) {
        if (id.contains(",")) {
            return several(id, SignatureSchemes::deterministicScheme);
        }
        int plus = id.indexOf('+');
        return switch (id) {
            case BouncyCastleMlDsa.ID -> ML_DSA_REFERENCE;
            case BouncyCastleFalcon.ID -> new BouncyCastleFalcon(true);
            default ->
                plus < 0
                        ? load(id)
                        : new HybridScheme(
                                deterministicScheme(id.substring(0, plus)),
                                deterministicScheme(id.substring(plus + 1)));
        };
    }

    /** The libraries that implement a scheme on this machine, with their versions. */
    public static String library(String name) {
        String id = fullId(name);
        return isKnown(id) ? load(id).library() : "no library";
    }

    private static LibraryScheme load(String id) {
        LibraryScheme known = LOADED.get(id);
        if (known != null) {
            return known;
        }
        int plus = id.indexOf('+');
        LibraryScheme scheme;
        if (id.contains(",")) {
            scheme = several(id, SignatureSchemes::load);
        } else if (plus < 0) {
            scheme = single(id);
        } else {
            scheme = new HybridScheme(load(id.substring(0, plus)), load(id.substring(plus + 1)));
        }
        LibraryScheme first = LOADED.putIfAbsent(id, scheme);
        return first == null ? scheme : first;
    }

    private static LibraryScheme several(String id, Function<String, LibraryScheme> each) {
        return new MultiScheme(Stream.of(id.split(",", -1)).map(each).toList());
    }

    private static LibraryScheme single(String id) {
        return switch (id) {
            case BouncyCastleEd25519.ID -> Ed25519.BEST;
            case BouncyCastleMlDsa.ID ->
                CorrettoScheme.mlDsa(ML_DSA_REFERENCE)
                        .<LibraryScheme>map(scheme -> scheme)
                        .orElse(ML_DSA_REFERENCE);
            case BouncyCastleFalcon.ID -> new BouncyCastleFalcon(false);
            default -> throw new IllegalArgumentException("no scheme " + id);
        };
    }

    /** Loads the native library on first use. */
    private static final class Ed25519 {
        static final LibraryScheme BEST = CorrettoScheme.ed25519(ED25519_REFERENCE)
                .<LibraryScheme>map(scheme -> scheme)
                .orElse(ED25519_REFERENCE);
    }
}
