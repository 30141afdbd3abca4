package quorate

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// trimmed removes what saving a value in a file may add to it (client.md, Files and saved values).
func trimmed(text string) string { return strings.TrimSpace(strings.TrimPrefix(text, "\ufeff")) }

const maxTokenCharacters = 16_384

var tokenPattern = regexp.MustCompile(`^([!-~]+)[ \t]*(?:[\r\n]|$)`)

// tokenIn returns the first line that is not blank. Its error does not repeat the text.
func tokenIn(text string) (string, error) {
	if parts := tokenPattern.FindStringSubmatch(trimmed(text)); parts != nil {
		if len(parts[1]) > maxTokenCharacters {
			return "", fmt.Errorf("the token has more than %d characters: ask its issuer for one with fewer claims",
				maxTokenCharacters)
		}
		return parts[1], nil
	}
	if strings.Contains(text, "\x00") {
		return "", errors.New("it is encoded in UTF-16: save it as UTF-8")
	}
	return "", errors.New("a token must be one word of printable ASCII")
}
