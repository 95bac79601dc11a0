package letter

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
)

// countersRow is the row of Settings that says how far each register is. It is
// written with the letter that gets the number, so that no crash gives one twice
// or leaves a gap.
var countersRow = stored.Setting[counters]{ID: "letter counters"}

// counters are the last serials, by register and year.
type counters struct {
	Last map[string]uint64 `json:"last"`
}

func readCounters(tx domain.Tx) (n counters, err error) {
	if _, err := countersRow.Get(tx, &n); err != nil {
		return n, fmt.Errorf("read the counters of letters: %w", err)
	}
	if n.Last == nil {
		n.Last = map[string]uint64{}
	}
	return n, nil
}

func (n counters) write(tx domain.Tx) error {
	return countersRow.Put(tx, n)
}

func rowOfSerial(register, year string, serial uint64) string {
	return fmt.Sprintf("%s/%s/%06d", register, year, serial)
}

// Keys of LetterLookups.
func codeKey(code string) string          { return "code " + code }
func numberKey(number string) string      { return "number " + number }
func correctKey(id ID) string             { return "correct " + string(id) }
func putErr(what string, err error) error { return fmt.Errorf("write %s: %w", what, err) }

func (svc *Service) lookup(tx domain.Tx, key string) (string, error) {
	return letterLookupsTable.Row(tx, domain.NodeOwner, key)
}

func (svc *Service) putLookup(tx domain.Tx, key, to string) error {
	if err := letterLookupsTable.Put(tx, domain.NodeOwner, key, to); err != nil {
		return putErr("a pointer to a letter", err)
	}
	return nil
}

var letterLookupsTable = stored.Table[string]{Name: table.LetterLookups}

// sign gives the letter its number, letterhead, signature block and seal, all in
// the transaction it is signed in.
func (svc *Service) sign(f *file, by domain.Actor, permit disclosure.DisclosurePermit) error {
	if !permit.Covers(cmp.Or(f.c, &domain.Case{}).ID) {
		return errors.New("letter: it was not released")
	}
	s, err := svc.settings(f.tx)
	if err != nil {
		return err
	}
	day := svc.today()
	head, ok := s.HeadOn(day)
	if !ok {
		return errNoLetterhead
	}
	signer, ok := s.SignerFor(by.User, by.Name, slices.Contains(by.Roles, domain.Head), f.l.Kind, day)
	if !ok && f.l.Kind == HandoverLetter { // whoever may record the arrival signs the record
		signer, ok = Signer{User: by.User, Office: "Yang menerima", Name: by.Name}, true
	}
	if !ok {
		return domain.Forbidden.Because("the kepala balai signs, or who is named to act for the head")
	}
	f.l.Head, f.l.Signer, f.l.Date, f.l.Parts = &head, &signer, day, withoutEmptyParts(f.l.Parts)
	f.l.Salt = svc.cfg.NewID()
	if f.l.Code, ok = newCode(svc.cfg.Balai, svc.cfg.NewID()); !ok {
		return domain.Internal.Because("no code could be made for the letter")
	}
	if err := svc.numberInGroup(f, s); err != nil {
		return err
	}
	a := f.l.Attest()
	f.l.Seal = &Seal{Hash: fmt.Sprintf("%x", a.Hash), Token: a.Token(svc.cfg.Sign(a.SignBytes()))}
	if err := svc.addToRegister(f, signer); err != nil {
		return err
	}
	return svc.supersede(f)
}

// number gives the letter the next number of its register and year.
func (svc *Service) number(f *file, s Settings) error {
	n, err := svc.nextNumber(f, s)
	if err != nil {
		return err
	}
	return n.write(f.tx)
}

// nextNumber puts that number into f, and returns the counters to store with it.
func (svc *Service) nextNumber(f *file, s Settings) (n counters, _ error) {
	if err := restorestate.NotBehind(f.tx); err != nil {
		return n, err
	}
	numbering, ok := s.NumberingOn(f.l.Kind, f.l.Date)
	if !ok {
		return n, domain.Conflict.Because("no numbering holds today for this kind of letter; enter one in the settings of letters")
	}
	n, err := readCounters(f.tx)
	if err != nil {
		return n, err
	}
	year := f.l.Date[:4]
	at := numbering.Register + "/" + year
	n.Last[at]++
	class := cmp.Or(f.l.Class, numbering.Class)
	f.l.Number, f.l.Register = numbering.Write(n.Last[at], class, svc.cfg.Balai, f.l.Date), rowOfSerial(numbering.Register, year, n.Last[at])
	taken, err := svc.lookup(f.tx, numberKey(f.l.Number))
	if err != nil {
		return n, err
	}
	if taken != "" {
		return n, domain.Conflict.Because("another letter has the number %s already; fix the pattern in the settings of letters", f.l.Number)
	}
	return n, nil
}

// addToRegister writes the letter into the register.
func (svc *Service) addToRegister(f *file, signer Signer) error {
	e := Issue{
		Row:    f.l.Register,
		Number: f.l.Number,
		Kind:   f.l.Kind,
		Letter: f.l.ID,
		Code:   f.l.Code,
		Date:   f.l.Date,
		Hash:   f.l.Seal.Hash,
		Signer: signer.Title(),
		At:     svc.cfg.Clock(),
	}
	if err := svc.putEntry(f.tx, issueRow{Issue: e}); err != nil {
		return err
	}
	if err := svc.putLookup(f.tx, codeKey(e.Code), e.Row); err != nil {
		return err
	}
	return svc.putLookup(f.tx, numberKey(e.Number), e.Row)
}

func (svc *Service) putEntry(tx domain.Tx, e issueRow) error {
	if err := letterNumbersTable.Put(tx, domain.NodeOwner, e.Row, e); err != nil {
		return putErr("the register of letters", err)
	}
	return nil
}

func (svc *Service) entry(tx domain.Tx, row string) (e issueRow, found bool, err error) {
	if found, err = letterNumbersTable.Get(tx, domain.NodeOwner, row, &e); err != nil {
		return e, false, fmt.Errorf("read the register of letters: %w", err)
	}
	return e, found, nil
}

// supersede marks the letter that this one replaces.
func (svc *Service) supersede(f *file) error {
	if f.l.Replaces == "" {
		return nil
	}
	old, err := load(domain.UnguardedTx(f.tx), f.l.Replaces) // it may lie under another key
	if err != nil {
		return err
	}
	if old.l.ReplacedBy != "" {
		return domain.Conflict.Because("this letter was replaced before; correct the newer one")
	}
	old.l.ReplacedBy = f.l.ID
	if err := old.save(); err != nil {
		return err
	}
	e, found, err := svc.entry(f.tx, old.l.Register)
	if err != nil || !found {
		return err
	}
	e.Replaced = f.l.Number
	return svc.putEntry(f.tx, e)
}

// revoke marks a letter and its number; both stay.
func (svc *Service) revoke(f *file, why string) error {
	f.l.Revoked, f.l.RevokedWhy = svc.cfg.Clock(), why
	e, found, err := svc.entry(f.tx, f.l.Register)
	if err != nil || !found {
		return err
	}
	e.Revoked = f.l.Revoked
	return svc.putEntry(f.tx, e)
}

// maxSkip bounds how many numbers one call may leave out.
const maxSkip = 10_000

// SkipNumbers moves every register of this year on by n, 1 to 10,000. A node
// restored from a backup calls it before it signs a letter, because it cannot
// know which numbers were given since. They stay in the register as cancelled,
// with reason, so that the gap is seen.
func (svc *Service) SkipNumbers(ctx context.Context, n uint64, reason string) error {
	if n < 1 || n > maxSkip {
		return domain.JoinFieldErrors(domain.FieldError{Field: "n", Words: "must be 1 to " + strconv.Itoa(maxSkip)})
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		s, err := svc.settings(tx)
		if err != nil {
			return err
		}
		all, err := readCounters(tx)
		if err != nil {
			return err
		}
		day := svc.today()
		skipped := map[string]bool{}
		for _, kind := range Kinds() {
			numbering, ok := s.NumberingOn(kind, day)
			if !ok || skipped[numbering.Register] {
				continue
			}
			skipped[numbering.Register] = true
			if err := svc.skip(tx, all, numbering, n, reason); err != nil {
				return err
			}
		}
		if err := all.write(tx); err != nil {
			return err
		}
		return svc.cfg.Trail.Record(tx, domain.AuditEntry{
			At:      svc.cfg.Clock(),
			Via:     "node",
			Act:     "skip letter numbers",
			Outcome: "done",
			Why:     reason,
		})
	})
}

func (svc *Service) skip(tx domain.Tx, all counters, numbering Numbering, n uint64, reason string) error {
	day := svc.today()
	at := numbering.Register + "/" + day[:4]
	for range n {
		all.Last[at]++
		e := Issue{
			Row:    rowOfSerial(numbering.Register, day[:4], all.Last[at]),
			Date:   day,
			At:     svc.cfg.Clock(),
			Number: numbering.Write(all.Last[at], numbering.Class, svc.cfg.Balai, day),
		}
		if err := svc.putEntry(tx, issueRow{Issue: e, Skipped: reason}); err != nil {
			return err
		}
	}
	return nil
}
