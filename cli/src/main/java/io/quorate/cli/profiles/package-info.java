/**
 * Saved client settings (profiles.md). {@link io.quorate.cli.profiles.SavedSettings} adds them to the arguments of a
 * client command, and {@link io.quorate.cli.profiles.ProfileCommand} edits their file.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.cli.profiles;
