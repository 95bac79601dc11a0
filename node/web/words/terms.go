package words

import (
	"regexp"
	"strings"
)

// handoffInText also matches the word in a command, an address or a code, which must stay as it is.
var handoffInText = regexp.MustCompile(`(serasi |[/.])?\b[Hh]andoffs?\b(\.\w)?`)

var asReferral = strings.NewReplacer("Handoff", "Referral", "handoff", "referral")

// pagePhrases have enough context to match no Indonesian text, no field of REST, and no everyday use of
// "house" or "episode" in a reason that somebody typed.
var pagePhrases = strings.NewReplacer(
	"the kepala balai", "the head of the balai",
	"its kepala balai", "its head",
	"the IT administrator", "the IT admin",
	"write an addendum", "write a late note",
	"add an addendum", "add a late note",
	"only addenda", "only late notes",
	"open a new episode", "open a new case",
	"a new episode takes", "a new case takes",
	"the outbox", "the list “Not sent yet”",
	"The outbox", "The list “Not sent yet”",
	"whom the house would", "whom the dormitory would",
	"a bed of this house", "a bed of this dormitory",
	"no such house", "no such dormitory",
	"is in a house for", "is in a dormitory for",
	"is in a house that suits", "is in a dormitory that suits",
	"a house of this name", "a dormitory of this name",
	"no house for this sex", "no dormitory for this sex",
	"no house of this balai", "no dormitory of this balai",
	"this house is on your list", "this dormitory is on your list",
	"a carer of a house", "a carer of a dormitory",
	"no bed: the house", "no bed: the dormitory",
)

// InPageTerms rewrites an English error or finding for a page. Those texts are shared with the commands and
// REST, which have words such as "handoff" and "house" in their names. Pages say "referral" and "dormitory".
func InPageTerms(text string) string {
	return handoffInText.ReplaceAllStringFunc(pagePhrases.Replace(text), func(found string) string {
		if strings.ContainsAny(found, " /.") {
			return found
		}
		return asReferral.Replace(found)
	})
}
