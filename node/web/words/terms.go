package words

import (
	"regexp"
	"strings"
)

// handoffInText also matches the word in a command, an address or a code, which must stay as it is.
var handoffInText = regexp.MustCompile(`(serasi |[/.])?\b[Hh]andoffs?\b(\.\w)?`)

var asReferral = strings.NewReplacer("Handoff", "Referral", "handoff", "referral")

// InPageTerms rewrites an English error or finding for a page. Those texts are shared with the commands and
// REST, which have the word "handoff" in their names. Pages say "referral".
func InPageTerms(text string) string {
	return handoffInText.ReplaceAllStringFunc(text, func(found string) string {
		if strings.ContainsAny(found, " /.") {
			return found
		}
		return asReferral.Replace(found)
	})
}
