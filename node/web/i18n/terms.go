package i18n

import (
	"regexp"
	"strings"
)

// handoffInText also matches the word in a command, an address or a code, which must stay as it is.
var handoffInText = regexp.MustCompile(`(serasi |[/.])?\b[Hh]andoffs?\b(\.\w)?`)

var asReferral = strings.NewReplacer("Handoff", "Referral", "handoff", "referral")

// pagePhrases have enough context to match no text of the other language, no field of REST, and no everyday use of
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
	"end it with the record of termination", "close it with the closure form",
	"in the record of termination", "in the closure form",
	"akhiri lewat catatan terminasi", "tutup lewat formulir penutupan kasus",
	"di catatan terminasi", "di formulir penutupan kasus",
	"terminasi ini harus", "penutupan kasus ini harus",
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

// InPageTerms rewrites an error or finding for a page. Those texts are shared with the commands and
// REST, which have words such as "handoff" and "house" in their names. Pages say "referral" and "dormitory".
func InPageTerms(text string) string {
	return handoffInText.ReplaceAllStringFunc(pagePhrases.Replace(text), func(found string) string {
		if strings.ContainsAny(found, " /.") {
			return found
		}
		return asReferral.Replace(found)
	})
}

// nodeInText needs a word before "node", so that it matches no command, file or scope, and no lymph node.
var nodeInText = regexp.MustCompile(`\b((?:[Tt]his|[Tt]he|[Ii]ts|that|a|no|other|another|balai's) )node(s?\b(?:[^.]|\.\s|\.?$))`)

// ledgerPhrases say in both languages what the ledger means for the work at hand. The first that matches is used.
var ledgerPhrases = strings.NewReplacer(
	"the ledger does not allow these terms", "these terms are not allowed",
	"catatan antarbalai tidak mengizinkan ketentuan ini", "ketentuan ini tidak diizinkan",
	"has not reached the ledger for", "has not reached the other balai for",
	"the ledger does not know this", "the other balai have no record of this",
	"catatan antarbalai tidak mengenal", "balai lain tidak mengenal",
	"the ledger of a newer version", "a newer version of SERASI",
	"catatan antarbalai versi lebih baru", "SERASI versi lebih baru",
	"there is no answer from the ledger yet", "it is being recorded",
	"before the ledger had it", "before it reached the other balai",
	"sebelum tercatat di catatan antarbalai", "sebelum sampai ke balai lain",
	"the ledger takes no more of a balai just now", "this balai has sent too much for now",
	"catatan antarbalai belum menerima lebih banyak dari satu balai saat ini", "balai ini sudah mengirim terlalu banyak untuk saat ini",
	"on its way to the ledger; wait for its answer", "being sent; wait until it is recorded",
	"dikirim ke catatan antarbalai; tunggu jawabannya", "dikirim; tunggu sampai tercatat",
	"on its way to the ledger", "being sent",
	"sudah dalam perjalanan ke catatan antarbalai", "sedang dikirim",
	"the ledger of this node contradicts", "this server's record of transfers contradicts",
	"catatan antarbalai di sini bertentangan", "data pindah balai di server ini bertentangan",
	"perantara dan server inti;", "perantara;",
	"the ledger refused:", "it could not be recorded:",
	"catatan antarbalai menolak:", "tidak dapat dicatat:",
	"catching up with the ledger", "catching up with the other balai",
	"menyinkronkan catatan antarbalai", "mengambil data terbaru dari balai lain",
	"the ledger cannot be read here", "this server cannot tell now which balai has the case",
	"catatan antarbalai tidak dapat dibaca di sini", "server ini sedang tidak dapat memastikan balai mana yang memegang kasus ini",
)

// InStaffTerms is InPageTerms for a reader who does not run the server, and so knows no node and no ledger.
func InStaffTerms(text string) string {
	return InPageTerms(nodeInText.ReplaceAllString(ledgerPhrases.Replace(text), "${1}server${2}"))
}
