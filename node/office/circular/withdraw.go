package circular

import (
	"context"
	"slices"

	"serasi/node/cases/letter"
	"serasi/node/cluster/broadcast"
	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// Withdrawal is the kind of circular that takes another back. Its name is that circular's id, and its file is
// that circular's text. So it needs k officers, and an earlier release passes it on and obeys it once upgraded.
const Withdrawal = "withdrawal"

var errNotWithdrawable = domain.Conflict.Because(
	"only a published circular can be withdrawn, and only once; to bring one back, publish its file again")

// CanBeWithdrawn reports whether the officers can take c back. That includes a replaced version, which cases may still use.
func (c Circular) CanBeWithdrawn() bool {
	return c.Kind != Withdrawal && c.State != Gathering && c.State != Withdrawn
}

// ProposeWithdrawal returns the paper that takes a published circular back. Nothing is kept before an officer has
// signed it. The error is NotFound, Conflict, Forbidden or Unavailable.
func (s *Service) ProposeWithdrawal(ctx context.Context, by domain.Actor, id string) (Paper, error) {
	all, err := s.ToSign(ctx, by)
	if err != nil {
		return Paper{}, err
	}
	target, found := domain.First(all.Items, func(c Circular) bool { return c.ID == id })
	if !found {
		return Paper{}, errNoCircular
	}
	if !target.CanBeWithdrawn() {
		return Paper{}, errNotWithdrawable
	}
	file := []byte(target.Signed)
	title := []rune("Penarikan: " + target.Title)
	return all.PaperFor(Text{
		Kind:     Withdrawal,
		Name:     id,
		Version:  1,
		Made:     s.cfg.Clock(),
		Title:    string(title[:min(len(title), maxTitle)]),
		Checksum: broadcast.Checksum(file),
	}, file), nil
}

func readWithdrawal(file []byte) (*Text, error) {
	target, err := ParseText(string(file))
	if err != nil || target.Kind == Withdrawal {
		return nil, errOtherFile
	}
	return &target, nil
}

// markWithdrawn notes which entries a published withdrawal names.
func (l list) markWithdrawn() {
	named := map[string]bool{}
	for _, e := range l {
		if e.published() && e.text.Kind == Withdrawal {
			named[e.text.Name] = true
		}
	}
	for i, e := range l {
		l[i].withdrawn = len(named) > 0 && e.text.Kind != Withdrawal && named[e.text.ID()]
	}
}

// withdrawForm needs only the text, because a form stays stored after the list has dropped its circular.
func withdrawForm(tx domain.Tx, target Text) error {
	if target.Kind != Form {
		return nil // see revertWithdrawn
	}
	return forms.Withdraw(tx, forms.Form{Code: target.Name, Version: target.Version, Balai: forms.National}.Ref())
}

// revertWithdrawn takes withdrawn laws, services and holidays out of use.
func (s *Service) revertWithdrawn(tx domain.Tx, l list) error {
	for i, e := range l {
		if !e.withdrawn || !e.Used || e.text.Kind == Form {
			continue
		}
		l[i].Used = false
		replaced := slices.ContainsFunc(l[:i], func(later entry) bool { return later.Used && later.text.subject() == e.text.subject() })
		if replaced {
			continue
		}
		if err := s.fallBack(tx, l, e.text); err != nil {
			return err
		}
	}
	return nil
}

// fallBack uses the newest version that is left of a subject, or else what came with the program.
func (s *Service) fallBack(tx domain.Tx, l list, withdrawn Text) error {
	for i, e := range l {
		if !e.counts() || e.text.subject() != withdrawn.subject() {
			continue
		}
		file, err := fileOf(tx, e.text.Checksum)
		if err != nil {
			return err
		}
		if content, unreadable := contentOf(e.text, file); unreadable == nil {
			l[i].Used = true
			return s.use(tx, content)
		}
	}
	switch withdrawn.Kind {
	case Holidays:
		return s.cfg.Care.DropDecree(tx, withdrawn.Name)
	case Services:
		return s.cfg.Care.DropCatalogue(tx)
	case Laws:
		return letter.PublishLaws(tx, []letter.Law{})
	}
	return nil
}
