package spelling

import (
	"regexp"
	"strings"
)

var (
	// storedPhone is the shape that every release accepts, so a number in it can go to a balai that has not upgraded yet.
	storedPhone = regexp.MustCompile(`^\+?[0-9][0-9 ()-]{2,30}$`)
	phoneGaps   = strings.NewReplacer(" ", "", "-", "", ".", "", "(", "", ")", "")
)

// IsPhone reports whether text is one telephone number, such as "(0271) 555123" or "+62 812.5550.0002".
func IsPhone(text string) bool { return storedPhone.MatchString(TidyPhone(text)) }

// TidyPhone returns a typed telephone number as it is stored. A number with dots or an opening bracket
// loses its punctuation, as in an import. Any other text is returned as it is.
func TidyPhone(text string) string {
	if bare := phoneGaps.Replace(text); !storedPhone.MatchString(text) && storedPhone.MatchString(bare) {
		return bare
	}
	return text
}
