package i18n_test

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/web/i18n"
)

// jargon are the words of IT admins and programs, by language.
var jargon = map[string]*regexp.Regexp{
	"id": regexp.MustCompile(`(?i)server inti\b|catatan antarbalai|konsensus|\b(node|ledger|handoff)\b`),
	"en": regexp.MustCompile(`(?i)\b(nodes?|ledger|handoffs?|consensus)\b`),
}

// transferErrors are the errors and reasons that the code of a transfer has, or passes on from the store.
func transferErrors(t *testing.T) (found []saying) {
	sources := readAll(t, "../../referrals/handoff/**/*.go", "../../referrals/directory/*.go", "../../referrals/custody/*.go",
		"../../domain/referral/*.go", "../../cluster/peerqueue/*.go", "../../cases/letter/*.go", "../../platform/store/fail.go",
		"../../platform/access/suspension.go", "../../server/member/peers.go")
	maps.DeleteFunc(sources, func(file, _ string) bool { return strings.HasSuffix(file, "_test.go") })
	code := strings.Join(slices.Collect(maps.Values(sources)), "\n")
	tables := []string{"handoff.json", "handoffnote.json", "refer.json", "custody.json"}
	for _, s := range sayings(t) {
		isSentence := strings.Contains(s.text.EN, " ")
		if isSentence && (slices.Contains(tables, filepath.Base(s.file)) || strings.Contains(code, strconv.Quote(s.text.EN))) {
			found = append(found, s)
		}
	}
	return found
}

func TestTheErrorsOfATransferHaveNoJargon(t *testing.T) {
	reworded := 0
	for _, s := range transferErrors(t) {
		for lang, pattern := range jargon {
			text := s.text.In(domain.Language(lang))
			shown := namesForPrograms.ReplaceAllString(i18n.InStaffTerms(text), "")
			if pattern.MatchString(shown) {
				t.Errorf("a caseworker reads %q: add a phrase to terms.go", shown)
			}
			if pattern.MatchString(text) {
				reworded++
			}
		}
	}
	if reworded < 50 {
		t.Errorf("only %d texts had jargon, so the search may have missed the errors", reworded)
	}
}

func TestStaffTermsSpareCommandsAndTypedText(t *testing.T) {
	for text, want := range map[string]string{
		"this node is stopping":                      "this server is stopping",
		"the other nodes do not have this version":   "the other servers do not have this version",
		"Restart the node. Then ask the node":        "Restart the server. Then ask the server",
		"the ledger does not know this handoff":      "the other balai have no record of this referral",
		"a swollen lymph node":                       "a swollen lymph node",
		"copy the node.db, or run serasi handoff ok": "copy the node.db, or run serasi handoff ok",
	} {
		if got := i18n.InStaffTerms(text); got != want {
			t.Errorf("%q becomes %q", text, got)
		}
	}
}

// Staff close a case. Terminasi stays where the ministry has it: in the titles of stage 7 and of the letter, which the
// glossary explains. A service may still be said to have ended, because families and partners know no cases.
func TestClosingACaseHasOneName(t *testing.T) {
	officialTitles := regexp.MustCompile(`(?i)surat terminasi|termination letter|dan terminasi|and termination|\]\(.*?\)`)
	for lang, pattern := range map[string]string{
		"id": `terminasi|(meng)?akhiri (kasus|layanan)\w*|(kasus|layanan)\w* (\w+ )?diakhiri|kasus\w* (\w+ )?berakhir`,
		"en": `terminat\w+|end(s|ing)? (the|a|this) (case|service)|case (has )?ended|cases (that )?have ended`,
	} {
		otherName := regexp.MustCompile(`(?i)\b(` + pattern + `)\b`)
		for where, text := range screenTexts(t, lang) {
			found := otherName.FindString(officialTitles.ReplaceAllString(text, ""))
			if found != "" && where != "glossary.csv: Terminasi" {
				t.Errorf("%s says %q: write close the case and closure, or tutup kasus and penutupan kasus", where, found)
			}
		}
	}
}
