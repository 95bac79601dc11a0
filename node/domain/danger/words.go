package danger

import (
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain"
)

// Words in a text may be about anybody, or about the past. So they never mark a person: they ask somebody to check today.
var phrases = map[Kind][]string{
	SuicidePlan:    {"rencana bunuh diri"},
	SuicideAttempt: {"percobaan bunuh diri", "coba bunuh diri", "suicide attempt"},
	SuicideThoughts: {
		"bunuh diri", "gantung diri", "melukai diri", "menyakiti diri", "mengakhiri hidup", "ingin mati", "mau mati",
		"suicid", "suisid", "self harm", "self-harm",
	},
	Threat:   {"diancam", "ancaman"},
	Violence: {"dipukuli", "dianiaya", "diperkosa"},
	Harm:     {"melukai", "mengamuk", "agresif", "mengancam"},
	Other:    {"bahaya", "kejang", "epilepsi"},
}

var (
	negators      = strings.Fields("tidak tdk tak bukan non tanpa")
	afterNegation = strings.Fields("ada punya memiliki pernah riwayat ber mem")
)

// Affirms reports whether a text has one of some phrases, other than as in "tidak ada riwayat alergi".
func Affirms(text string, phrases []string) bool {
	text = strings.ToLower(text)
	for _, phrase := range phrases {
		before, rest, found := strings.Cut(text, phrase)
		for ; found; before, rest, found = strings.Cut(rest, phrase) {
			if !endsInNegation(before) {
				return true
			}
		}
	}
	return false
}

func endsInNegation(text string) bool {
	clause := text[strings.LastIndexAny(text, ",;.\n")+1:]
	words := strings.FieldsFunc(clause, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	words = slices.DeleteFunc(words, func(w string) bool { return slices.Contains(afterNegation, w) })
	return len(words) > 0 && slices.Contains(negators, words[len(words)-1])
}

// MentionedIn returns the gravest kind that a text mentions, or "".
func MentionedIn(text string) Kind {
	kind, _ := domain.First(Kinds, func(k Kind) bool { return Affirms(text, phrases[k]) })
	return kind
}

// Suspected reports whether one of some texts mentions suicide, a threat or violence. Seizures alone are a standing warning.
func Suspected(texts ...string) bool {
	kind := MentionedIn(strings.Join(texts, "\n"))
	return kind != "" && kind != Other
}

// Urgent returns the kind for somebody who only ticks "this is urgent".
func Urgent(ticked bool) Kind {
	if ticked {
		return Other
	}
	return ""
}

// Check returns what is wrong with k as the answer to the field danger, which may be empty.
func (k Kind) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOfOrEmpty("danger", string(k), domain.StringsOf(Kinds...)...)
	return f
}

// ToCheck is the text of the task that a doubt gives to the lead of a case. It is stored and recognised, so it never changes.
const ToCheck = "Periksa hari ini: kebutuhan atau keterangan PM mungkin menyebut risiko tinggi"
