package letter

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
)

// Get returns a letter as its page shows it, a draft brought up to date with its case.
// It audits the read before it returns. The error
// is NotFound or Forbidden.
func (svc *Service) Get(ctx context.Context, by domain.Actor, id ID) (View, error) {
	return svc.get(ctx, by, id, "")
}

// Print is Get by somebody who takes the letter out of the system, on paper or as a file; the
// trail says so. It is Forbidden if parts of the letter are withheld from them.
func (svc *Service) Print(ctx context.Context, by domain.Actor, id ID) (View, error) {
	return svc.get(ctx, by, id, forPrinting)
}

const forPrinting = "print"

// errBehindCase ends a read that has found a draft out of date. Most reads need not wait for the store's one writer.
var errBehindCase = errors.New("letter: the draft is behind its case")

func (svc *Service) get(ctx context.Context, by domain.Actor, id ID, why string) (View, error) {
	var view View
	read := func(ifChanged func(*file) error) func(*domain.GuardedTx) error {
		return func(r *domain.GuardedTx) error {
			r.Line.Why = why
			f, err := open(r, id)
			if err != nil {
				return err
			}
			changed, err := svc.follow(f)
			if changed {
				err = ifChanged(f)
			}
			if err != nil {
				return err
			}
			view, err = svc.fullView(f, by)
			if view.Withheld && why == forPrinting {
				return errWithheld
			}
			return err
		}
	}
	err := svc.cfg.ReadVia(ctx, by, domain.ReadCase, ofLetter, read(func(*file) error { return errBehindCase }))
	if errors.Is(err, errBehindCase) {
		err = svc.cfg.WriteVia(ctx, by, domain.ReadCase, ofLetter, read((*file).save))
	}
	if errors.Is(err, domain.Unavailable) { // on a full disk the draft is shown as it reads now, and a later visit stores that
		err = svc.cfg.ReadVia(ctx, by, domain.ReadCase, ofLetter, read(func(*file) error { return nil }))
	}
	return stored.ZeroOnError(view, err)
}

// fullView adds to view the letterhead that a draft would get today, and how a signed letter differs from its case.
func (svc *Service) fullView(f *file, by domain.Actor) (View, error) {
	view := svc.view(f, by)
	s, err1 := svc.settings(f.tx)
	changes, err2 := svc.laterChanges(f, by)
	quotes, err3 := f.quotesRetracted()
	if head, found := s.HeadOn(svc.today()); found && f.l.Head == nil {
		view.Letter.Head = &head
	}
	view.Changes, view.QuotesError = changes, quotes
	return view, cmp.Or(err1, err2, err3)
}

// writeAndShow runs a use case that writes, and returns the letter that it ends with.
func (svc *Service) writeAndShow(
	ctx context.Context, by domain.Actor, why string, do func(*domain.GuardedTx) (*file, error),
) (View, error) {
	var view View
	err := svc.cfg.WriteVia(ctx, by, domain.PrepareOffer, ofLetter, func(r *domain.GuardedTx) error {
		r.Line.Why = why
		f, err := do(r)
		if err != nil {
			return err
		}
		changed, err := svc.follow(f) // Begin and Correct may return a draft that was begun earlier
		if changed {
			err = f.save()
		}
		view = svc.view(f, by)
		return err
	})
	return stored.ZeroOnError(view, err)
}

// write changes a letter as one use case and returns it as it is then.
func (svc *Service) write(ctx context.Context, by domain.Actor, id ID, why string, change func(*file) error) (View, error) {
	return svc.writeAndShow(ctx, by, why, func(r *domain.GuardedTx) (*file, error) {
		f, err := open(r, id)
		if err != nil {
			return nil, err
		}
		if err := svc.checkIssuer(f.l); err != nil {
			return nil, err
		}
		if err := change(f); err != nil {
			return nil, err
		}
		f.l.Changed = svc.cfg.Clock()
		return f, f.save()
	})
}

func (svc *Service) addStep(f *file, by domain.Actor, act Act, words string) {
	f.l.Steps = append(slices.Clone(f.l.Steps), Step{
		Act:   act,
		At:    svc.cfg.Clock(),
		By:    by.User,
		Name:  by.Name,
		Words: words,
	})
}

// maxWords bounds what is said with an act, in characters.
const maxWords = 1000

// Act does one act to a letter that was read at version.
//
// The error is Invalid, NotFound, Forbidden, or Conflict if the letter has moved
// on. Signing and revoking want somebody who has just proved again who they are.
func (svc *Service) Act(ctx context.Context, by domain.Actor, id ID, version uint64, act Act, words string) (View, error) {
	words = strings.TrimSpace(words)
	if len([]rune(words)) > maxWords {
		return View{}, domain.JoinFieldErrors(domain.FieldError{Field: "words", Words: "is too long"})
	}
	return svc.write(ctx, by, id, string(act), func(f *file) error { return svc.take(f, by, version, act, words) })
}

// approvals are the steps in which the office agrees to a letter, in their order.
var approvals = []Act{Check, Initial, Sign}

// ActThrough is Act for the approvals from the one that is next up to last. Each is asked for and recorded by
// itself, and none is kept if one is refused.
func (svc *Service) ActThrough(ctx context.Context, by domain.Actor, id ID, version uint64, last Act) (View, error) {
	until := slices.Index(approvals, last)
	if until < 0 {
		return svc.Act(ctx, by, id, version, last, "")
	}
	return svc.write(ctx, by, id, string(last), func(f *file) error {
		for _, act := range approvals[:until] {
			if !act.Fits(f.l) {
				continue
			}
			if err := svc.take(f, by, version, act, ""); err != nil {
				return err
			}
		}
		return svc.take(f, by, version, last, "")
	})
}

// approvalsOf returns the approvals in a row that by may give now.
func (svc *Service) approvalsOf(f *file, by domain.Actor) (acts []Act) {
	for _, act := range approvals {
		if len(acts) == 0 && !act.Fits(f.l) {
			continue
		}
		if !allowed(svc.may(by, f, act)) {
			break
		}
		acts = append(acts, act)
	}
	return acts
}

func (svc *Service) take(f *file, by domain.Actor, version uint64, act Act, words string) error {
	next, err := f.l.Take(act)
	if err != nil {
		return err
	}
	if err := svc.may(by, f, act); err != nil {
		return err
	}
	if version != f.l.Version {
		shown, _ := svc.visibleTo(f, by)
		next.Parts = shown.Parts
		return domain.Stale(shown, next)
	}
	if act.NeedsWords() && words == "" {
		return domain.JoinFieldErrors(domain.FieldError{Field: "words", Words: "is missing"})
	}
	if err := svc.checkSignable(f, act); err != nil {
		return err
	}
	f.l.State = next.State
	svc.addStep(f, by, act, words)
	switch act {
	case Sign:
		permit, err := svc.release(f, disclosure.Addressee())
		if err != nil {
			return err
		}
		return svc.sign(f, by, permit)
	case Revoke:
		return svc.revoke(f, words)
	case Deliver:
		f.l.Delivered = words
	}
	return nil
}

// may says whether by may do act to the letter of f. The author does not check, the
// coordinator initials, and the head or a delegate signs.
func (svc *Service) may(by domain.Actor, f *file, act Act) error {
	if act.leadsToSignature() {
		if err := svc.checkSeesAll(f, by); err != nil {
			return err
		}
	}
	switch act {
	case Sign:
		err := svc.maySign(by, f)
		if err == nil {
			_, err = svc.release(f, disclosure.Addressee())
		}
		return err
	case Revoke:
		return svc.maySign(by, f)
	case Initial:
		if f.c == nil {
			return svc.cfg.Authorizer.Check(f.tx, by, domain.SetUp, nil)
		}
		if err := svc.mayRead(by, f); err != nil {
			return err
		}
		return svc.cfg.Authorizer.Check(f.tx, by, domain.Assign, f.c)
	case Check:
		if by.User == f.l.By {
			return domain.Forbidden.Because("someone else checks what you wrote")
		}
	}
	return svc.mayPrepare(by, f)
}

// release asks whether the letter of f may leave.
func (svc *Service) release(f *file, to disclosure.Recipient) (disclosure.DisclosurePermit, error) {
	if f.c == nil {
		return disclosure.WithoutCase(), nil
	}
	return disclosure.AuthorizeDisclosure(f.tx, f.c.ID, to, svc.cfg.Clock())
}

// maySign lets the head sign, and whoever a delegation names today.
func (svc *Service) maySign(by domain.Actor, f *file) error {
	if err := svc.mayRead(by, f); err != nil {
		return err
	}
	s, err := svc.settings(f.tx)
	if err != nil {
		return err
	}
	acts := slices.ContainsFunc(s.Delegations, func(g Delegation) bool { return g.Lets(by.User, f.l.Kind, svc.today()) })
	switch {
	case acts && !by.StepUp:
		return stepUpError{domain.Forbidden.Because("sign in again to confirm this")}
	case acts:
		return nil
	case f.c == nil:
		return svc.cfg.Authorizer.Check(f.tx, by, domain.Answer, nil)
	}
	return svc.cfg.Authorizer.Check(f.tx, by, domain.Offer, f.c)
}

// stepUpError is a refusal that signing in again would lift.
type stepUpError struct{ error }

func (c stepUpError) Unwrap() error { return c.error }
func (c stepUpError) StepUp() bool  { return true }

// checkComplete reports what a letter still lacks, before it is submitted or signed.
func (svc *Service) checkComplete(f *file) error {
	var names []string
	if f.c != nil {
		p, err := domain.PersonOf(f.tx, *f.c)
		if err != nil {
			return err
		}
		for _, c := range p.Claims {
			if (c.Kind == domain.DetailName || c.Kind == domain.DetailAlias) && c.Value != domain.NotYet {
				names = append(names, c.Value)
			}
		}
	}
	return domain.JoinFieldErrors(f.l.Ready(names, svc.kinds.Telling)...)
}

// view is f as its page shows it to by.
func (svc *Service) view(f *file, by domain.Actor) View {
	v := View{Actions: []Act{}, Intact: f.l.Sound(), Obstacles: svc.obstacles(f)}
	v.Letter, v.Withheld = svc.visibleTo(f, by)
	if f.source != nil && f.followsCase() {
		v.Updated = f.source.Updated
	}
	if svc.checkIssuer(f.l) != nil {
		if f.l.Seal != nil {
			said := foreignVerdict(svc.verifySeal(Proof{File: string(f.l.File())}), Proof{Code: f.l.Code})
			v.Verdict, v.QR = &said, qrOf(f.l) // our own address could not answer for it
		}
		return v
	}
	for _, act := range acts() {
		if act.Fits(f.l) && allowed(svc.may(by, f, act)) {
			v.Actions = append(v.Actions, act)
		}
	}
	v.Through = svc.approvalsOf(f, by)
	prepares := allowed(svc.mayPrepare(by, f)) && !f.l.IsProposal() && !v.Withheld
	v.Edit = prepares && f.l.State == Draft
	v.Attach = prepares && f.l.State.Final()
	v.Correct = prepares && f.l.State.Final() && f.l.ReplacedBy == ""
	if f.l.Seal != nil {
		v.QR = svc.qr(f.tx, f.l)
	}
	return v
}

// checkIssuer returns nil if this balai wrote l. What came with a case from another one
// is only read.
func (svc *Service) checkIssuer(l Letter) error {
	if l.Balai != svc.cfg.Balai {
		return domain.Conflict.Because("this letter is of %s; only that balai changes it", l.Balai)
	}
	return nil
}

// allowed counts a refusal that signing in again would lift as a yes: the page shows the
// button, and then asks for the sign-in.
func allowed(err error) bool {
	var s interface{ StepUp() bool }
	return err == nil || errors.As(err, &s) && s.StepUp()
}

// qr is the text of the QR code: an address if strangers can reach this node.
func (svc *Service) qr(tx domain.Tx, l Letter) string {
	s, err := svc.settings(tx)
	if err != nil || s.Site == "" {
		return qrOf(l)
	}
	return strings.TrimRight(s.Site, "/") + "/v/" + l.Code + "?t=" + l.Seal.Token
}

func qrOf(l Letter) string { return "serasi:v/" + l.Code + "?t=" + l.Seal.Token }

// Attach notes which document of the case is the scan of the signed paper.
//
// The error is NotFound, Forbidden, or Conflict if the letter is not signed.
func (svc *Service) Attach(ctx context.Context, by domain.Actor, id ID, version uint64, doc domain.DocumentID) (View, error) {
	return svc.write(ctx, by, id, string(Scan), func(f *file) error {
		if err := svc.mayPrepare(by, f); err != nil {
			return err
		}
		switch {
		case !f.l.State.Final():
			return domain.Conflict.Because("this letter is not signed yet")
		case version != f.l.Version:
			shown, _ := svc.visibleTo(f, by)
			return domain.Stale(shown, shown)
		case f.c == nil:
			return domain.Conflict.Because("there is no case here yet to keep the scan with")
		}
		v, err := domain.DocumentsTable.Need(f.tx, f.c.ID, doc, domain.NotFound.Because("there is no such document"))
		if err != nil {
			return err
		}
		f.l.Scan, f.l.ScanDigest = doc, v.Digest
		svc.addStep(f, by, Scan, "")
		return nil
	})
}
