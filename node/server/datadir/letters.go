package datadir

import (
	"context"
	"crypto/ed25519"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
)

// LetterConfig returns what package letter needs to work on this folder alone. A
// running node adds its handoffs and the keys of other balai.
func (f *Folder) LetterConfig() letter.Config {
	return letter.Config{
		Base:     f.Base(),
		UnitName: f.Config.UnitName,
		Handoffs: noHandoffs{},
		Sign:     f.ID.SignBytes,
		Keys:     func(domain.BalaiCode) []ed25519.PublicKey { return nil },
		Name:     func(code domain.BalaiCode, day string) string { return f.Names.Of(code).NameOn(day) },
		Defaults: defaultLetters(f.ID.Balai()),

		UpdateHead: f.currentLetterhead,
	}
}

// noHandoffs stands in for the handoffs of a stopped node.
type noHandoffs struct{}

func (noHandoffs) Get(context.Context, domain.Actor, domain.HandoffID) (referral.Handoff, error) {
	return referral.Handoff{}, domain.NotFound.Because("there is no such handoff")
}

// currentLetterhead lets the default letterhead follow the name of the balai, also once it was saved.
func (f *Folder) currentLetterhead(head letter.Letterhead) letter.Letterhead {
	head.Lines, head.Place = f.Names.Of(f.ID.Balai()).UpdateLetterhead(head.Lines, head.Place)
	return head
}

// defaultLetters are the settings of letters until the office writes its own, so that
// it can sign a letter on the first day.
func defaultLetters(code domain.BalaiCode) letter.Settings {
	var head letter.Letterhead
	head.Lines, head.Place = directory.Nameplate{Name: string(code)}.Letterhead() // currentLetterhead puts in the name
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
