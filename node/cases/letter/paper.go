package letter

import "serasi/node/domain"

// PrivacyLetter tells somebody who holds data of a person what that person wants. It has only its line in the
// register and is none of Kinds: it may be written after an erasure, when no case is left to keep it in.
const PrivacyLetter Kind = "privacy"

// A Numbered is the place in the register of a letter that another feature prints, and the head signs on paper.
type Numbered struct {
	Number string     `json:"number"`
	Day    domain.Day `json:"day"`
}

// NumberPrivacyLetter gives the next number of the referrals, inside the caller's transaction. The caller has
// asked the authorizer. The error is Conflict if no numbering holds today.
func (svc *Service) NumberPrivacyLetter(tx domain.Tx) (Numbered, error) {
	s, err := svc.settings(tx)
	if err != nil {
		return Numbered{}, err
	}
	f := &file{tx: tx, l: Letter{Kind: ReferralLetter, Date: svc.today()}}
	if err := svc.number(f, s); err != nil {
		return Numbered{}, err
	}
	e := Issue{Row: f.l.Register, Number: f.l.Number, Kind: PrivacyLetter, Date: f.l.Date, Signer: s.headOfBalai(f.l.Date).Title(), At: svc.cfg.Clock()}
	if err := svc.putEntry(tx, issueRow{Issue: e}); err != nil {
		return Numbered{}, err
	}
	return Numbered{e.Number, domain.Day(e.Date)}, svc.putLookup(tx, numberKey(e.Number), e.Row)
}

// SignerToday returns the signature block of the head. It has no name if the settings name no official.
func (svc *Service) SignerToday(tx domain.Tx) (Signer, error) {
	s, err := svc.settings(tx)
	return s.headOfBalai(svc.today()), err
}

func (s Settings) headOfBalai(day string) Signer {
	if o, found := latest(s.Officials, day, func(o Official) Span { return o.Span }, nil); found {
		return Signer{Office: o.Office, Name: o.Name, NIP: o.NIP}
	}
	return Signer{Office: "Kepala"}
}
