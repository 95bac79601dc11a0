package datarights

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
)

// A NoticeSheet is for the person: all their wishes, and who has done what. It does not name them.
type NoticeSheet struct {
	Head       letter.Letterhead `json:"head"`
	Notices    []SubjectNotice   `json:"wishes" doc:"The oldest first. The state of each is that of this balai"`
	Open       int               `json:"open" doc:"How many answers are still to come"`
	Refusals   int               `json:"refusals"`
	BackupsEnd time.Time         `json:"backupsEnd,omitzero" doc:"When the last backup of the balai that have erased has aged out"`

	FormerFolders []string `json:"formerFolders,omitempty" doc:"Folders that a restore set aside here, which may hold an erased person"`
}

// Sheet returns the sheet of the person whose wish this is. Where the case is hidden it names no other
// holder: whoever asks here may be looking for them. The error is NotFound or Forbidden.
func (s *Service) Sheet(ctx context.Context, by domain.Actor, id string) (sheet NoticeSheet, err error) {
	err = s.cfg.ReadVia(ctx, by, domain.Oversee, ofWishes, func(tx *domain.GuardedTx) error {
		first, itsCase, err := s.open(tx, by, domain.Oversee, id)
		if err != nil {
			return err
		}
		kin, err := rowsWhere(tx, func(r row) bool { return r.ID == id || r.Sheet != "" && r.Sheet == first.Sheet })
		if err != nil {
			return err
		}
		ofPerson := func(r row) bool {
			sameCase := r.Case != "" && slices.ContainsFunc(kin, func(k row) bool { return k.Case == r.Case })
			return r.ID == id || sameCase && r.State != Dropped && r.Kind != feature.Hide
		}
		if err := visible(tx, by, domain.Oversee, ofPerson, func(r row, c domain.Case) {
			if r.Case == first.Case || !isVeiled(by, c) && !isVeiled(by, itsCase) { // else the sheet would tell of a secret episode
				sheet.add(r.shown(by, c), c.Hidden || c.ID == "" && r.Hidden)
			}
		}); err != nil {
			return err
		}
		if slices.ContainsFunc(sheet.Notices, func(w SubjectNotice) bool { return !w.BackupsEnd.IsZero() }) {
			if sheet.FormerFolders, err = restorestate.FolderNames(tx); err != nil {
				return err
			}
		}
		sheet.Head, err = s.cfg.Office.HeadToday(tx)
		return err
	})
	return stored.ZeroOnError(sheet, err)
}

func (sheet *NoticeSheet) add(w SubjectNotice, hidden bool) {
	count := func(o Outcome) {
		if isOpen(o.State) {
			sheet.Open++
		} else if o.State == Refused {
			sheet.Refusals++
		}
		if o.BackupsEnd.After(sheet.BackupsEnd) {
			sheet.BackupsEnd = o.BackupsEnd
		}
	}
	count(w.Outcome)
	for _, l := range w.Lines {
		count(l.Outcome)
	}
	if hidden {
		w = w.unnamed()
	}
	sheet.Notices = append(sheet.Notices, w)
}

// A NoticeLetter is what the letter to a holder says.
type NoticeLetter struct {
	Head   letter.Letterhead         `json:"head"`
	Signer letter.Signer             `json:"signer"`
	Issued letter.Numbered           `json:"issued,omitzero" doc:"Its number and day in the register of letters, once it has them"`
	Kind   feature.SubjectNoticeKind `json:"kind" doc:"What the holder is asked; hide if it does not know the person's secret"`
	To     RecipientStatus           `json:"to"`
	Papers []string                  `json:"papers,omitempty" doc:"Numbers of the letters by which it got the data"`
	Since  time.Time                 `json:"since,omitzero" doc:"When it got them"`
	Number string                    `json:"number,omitempty" doc:"Of the case here"`
	Name   string                    `json:"name,omitempty" doc:"Of the person, as the holder was given it. Absent after an erasure: it is then written in by hand"`
	News   News                      `json:"news,omitzero"`
	Entry  string                    `json:"entry,omitempty" doc:"What kind of entry was entered in error, and of which day, in Indonesian"`
}

// Letter returns the letter to a holder that no program can tell.
//
// The error is Conflict if the holder is not told by letter or may not hear it any more, NotFound or Forbidden.
func (s *Service) Letter(ctx context.Context, by domain.Actor, id string, holder domain.BalaiCode) (paper NoticeLetter, err error) {
	err = s.cfg.ForReading().ReadVia(ctx, by, domain.KeepPrivacy, ofLetter, func(tx *domain.GuardedTx) error {
		r, c, err := s.open(tx, by, domain.KeepPrivacy, id)
		if err != nil {
			return err
		}
		l, err := r.letterLine(by, c, holder)
		if err != nil {
			return err
		}
		g := r.Given[holder]
		if paper = (NoticeLetter{Kind: r.Kind, To: *l, Papers: g.Papers, Since: g.Since, Number: r.Number, Issued: g.Letter}); l.OnlyHide {
			paper.Kind = feature.Hide
		}
		if isNews(r.Kind) {
			if paper.News, err = s.newsByLetter(tx, &r, *l); err != nil {
				return err
			}
		}
		if c.ID != "" && (l.IsPartner || l.hasFile()) {
			paper.Name, err = nameAt(tx, c, g.Since)
		}
		paper.Entry = s.entryInWords(tx, r, c)
		var err1, err2 error
		paper.Head, err1 = s.cfg.Office.HeadToday(tx)
		paper.Signer, err2 = s.cfg.Office.SignerToday(tx)
		addressee, err3 := addresseeOf(tx, c, g)
		paper.To.Name = cmp.Or(addressee, paper.To.Name)
		return errors.Join(err, err1, err2, err3)
	})
	return stored.ZeroOnError(paper, err)
}

// newsByLetter asks again whether the holder may hear them: the letter may be printed days later.
func (s *Service) newsByLetter(tx domain.Tx, r *row, l RecipientStatus) (News, error) {
	may, err := s.stillHears(tx, r, l)
	if err == nil && !may {
		err = domain.Conflict.Because("this holder may not hear of this any more")
	}
	if err != nil {
		return News{}, err
	}
	news, _, err := r.news(tx)
	return r.newsFor(l, news), err
}

// addresseeOf returns the name that was typed into the letter which a holder got, or "" if the holder is a partner.
func addresseeOf(tx domain.Tx, c domain.Case, g given) (string, error) {
	if c.ID == "" || !g.NeedsNoConsent {
		return "", nil
	}
	l, err := letter.LettersTable.Row(tx, c.ID, g.Things[0].Ref)
	return l.To.Name, err
}

// stillHears reports whether news may go to the holder of a line now.
func (s *Service) stillHears(tx domain.Tx, r *row, l RecipientStatus) (bool, error) {
	c, err := caseHere(tx, r.Case)
	if c.ID == "" || c.Hidden || c.NeedsGrant() && !r.Secret {
		return false, err
	}
	person, err := disclosure.Of(tx, c.ID)
	return err == nil && (!person.Restricted || !l.ByLetter) && s.mayHear(r, occasion{person: person}, l), err
}

// nameAt is the name under which the person was known at a moment, or else their first.
func nameAt(tx domain.Tx, c domain.Case, at time.Time) (string, error) {
	p, err := domain.PersonOf(tx, c)
	first, _ := domain.First(p.Claims, func(c domain.IdentityDetail) bool { return c.Kind == domain.DetailName })
	p.Claims = slices.DeleteFunc(p.Claims, func(c domain.IdentityDetail) bool { return c.At.After(at) && c != first })
	return p.Name(), err
}
