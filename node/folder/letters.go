package folder

import (
	"context"
	"crypto/ed25519"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/directory"
	"serasi/node/letter"
)

// LetterConfig returns what package letter needs to work on this folder alone. A
// running node adds its handoffs and the keys of other balai.
func (f *Folder) LetterConfig() letter.Config {
	return letter.Config{
		Base:     f.Base(),
		UnitName: f.Config.UnitName,
		Handoffs: noHandoffs{},
		Sign:     f.ID.SignBytes,
		Keys:     func(casework.BalaiCode) []ed25519.PublicKey { return nil },
		Name:     balaiNameOn,
		Defaults: defaultLetters(f.ID.Balai()),
	}
}

// noHandoffs stands in for the handoffs of a stopped node.
type noHandoffs struct{}

func (noHandoffs) Get(context.Context, casework.Actor, casework.HandoffID) (referral.Handoff, error) {
	return referral.Handoff{}, casework.NotFound.Because("there is no such handoff")
}

// BalaiName returns what a balai is called today.
func BalaiName(code casework.BalaiCode) string {
	for _, s := range directory.Sentras() {
		if s.Code == code {
			return s.Name
		}
	}
	return string(code)
}

// balaiNameOn returns what a balai was called on a day, for old letters.
func balaiNameOn(code casework.BalaiCode, day string) string {
	if day <= directory.LastUnitDay {
		for _, u := range directory.Units() {
			if u.Code == code {
				return u.Name
			}
		}
	}
	return BalaiName(code)
}

// defaultLetters are the settings of letters until the office writes its own, so that
// it can sign a letter on the first day.
func defaultLetters(code casework.BalaiCode) letter.Settings {
	head := letter.Letterhead{
		Lines: []string{"KEMENTERIAN SOSIAL REPUBLIK INDONESIA", strings.ToUpper(BalaiName(code))},
		Place: string(code),
	}
	for _, s := range directory.Sentras() {
		if s.Code == code {
			head.Place = strings.TrimPrefix(strings.TrimPrefix(s.Location, "Kota "), "Kabupaten ")
		}
	}
	return letter.Settings{
		Heads: []letter.Letterhead{head},
		Numberings: []letter.Numbering{{
			Register: "surat",
			Kinds:    letter.Kinds(),
			Pattern:  "{urut}/{unit}/{klasifikasi}/{bulan}/{tahun}",
			Unit:     string(code),
			Class:    "RH",
		}},
	}
}
