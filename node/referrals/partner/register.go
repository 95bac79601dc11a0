package partner

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload/registerhistory"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A Register keeps partners and the referrals to them. All methods may be called concurrently.
type Register struct {
	cfg   Config
	tries *guessLimiter
}

// Open returns the register of this balai.
func Open(cfg Config) (*Register, error) {
	if err := domain.Lacking("partner", map[string]bool{"Cases": cfg.Cases == nil}); err != nil {
		return nil, err
	}
	return &Register{cfg: cfg, tries: newGuessLimiter()}, nil
}

func (r *Register) now() time.Time { return r.cfg.Clock().UTC().Round(0) }

// Add registers a partner and gives it a code.
func (r *Register) Add(ctx context.Context, by domain.Actor, in Details) (p Partner, err error) {
	in = in.withRegionCodes()
	if err := domain.JoinFieldErrors(in.Check()...); err != nil {
		return Partner{}, err
	}
	err = r.cfg.Write(ctx, by, domain.SetUp, "partner", func(tx *domain.GuardedTx) error {
		p, err = addPartner(tx, in, r.now())
		return err
	})
	return stored.ZeroOnError(p, err)
}

// addPartner stores a partner under the next code.
func addPartner(tx domain.Tx, in Details, now time.Time) (Partner, error) {
	last, err := tx.Last(table.Partners, domain.NodeOwner)
	if err != nil {
		return Partner{}, fmt.Errorf("read the last partner: %w", err)
	}
	n := 0
	if _, err := fmt.Sscanf(cmp.Or(last, "M0"), "M%d", &n); err != nil {
		return Partner{}, fmt.Errorf("the last partner is %q: %w", last, err)
	}
	p := Partner{Code: domain.BalaiCode(fmt.Sprintf("M%05d", n+1)), Details: in, Version: 1, Changed: now}
	if err := putPartner(tx, p); err != nil {
		return p, err
	}
	return p, shareAgreements(tx, p, nil)
}

// Change replaces what is known of a partner and was seen at version. The error
// is Conflict with both versions if the edit was stale.
func (r *Register) Change(ctx context.Context, by domain.Actor, code domain.BalaiCode, version uint64, in Details) (Partner, error) {
	p := Partner{Details: in.withRegionCodes()}
	if err := domain.JoinFieldErrors(p.Check()...); err != nil {
		return Partner{}, err
	}
	err := r.cfg.Write(ctx, by, domain.SetUp, "partner", func(tx *domain.GuardedTx) error {
		now, err := Load(tx, code)
		if err != nil {
			return err
		}
		p.Code, p.Shared, p.Scans, p.Places = code, now.Shared, now.Scans, now.Places
		if now.Version != version {
			return domain.Stale(now, p)
		}
		p.Version, p.Changed = now.Version+1, r.now()
		if err := putPartner(tx, p); err != nil {
			return err
		}
		return shareAgreements(tx, p, now.Agreements)
	})
	return stored.ZeroOnError(p, err)
}

// Partner returns one partner with what speaks against it today.
func (r *Register) Partner(_ context.Context, by domain.Actor, code domain.BalaiCode) (p Partner, warnings []string, err error) {
	err = r.cfg.ViewImpersonal(func(tx domain.Tx) error {
		if err := r.cfg.Authorizer.Check(tx, by, r.rightToLook(tx, by), nil); err != nil {
			return err
		}
		p, err = Load(tx, code)
		return err
	})
	r.markLostScans(p)
	return p, p.Warnings(r.cfg.Today()), err
}

// Partners returns the partners whose name, kind, services or region contain a
// text, in the order of their names.
func (r *Register) Partners(_ context.Context, by domain.Actor, text string) (list []Partner, err error) {
	if faults := (Details{Name: text + "x", Kind: "lainnya"}).Check(); len(faults) > 0 {
		return nil, domain.JoinFieldErrors(domain.FieldError{Field: "q", Words: faults[0].Words})
	}
	text = strings.ToLower(strings.TrimSpace(text))
	err = r.cfg.ViewImpersonal(func(tx domain.Tx) error {
		if err := r.cfg.Authorizer.Check(tx, by, r.rightToLook(tx, by), nil); err != nil {
			return err
		}
		list, err = PartnersTable.Rows(tx, domain.NodeOwner)
		return err
	})
	r.markLostScans(list...)
	list = slices.DeleteFunc(list, func(p Partner) bool {
		fields := strings.Join([]string{p.Name, p.Kind, p.Services, p.Region, p.Village, string(p.Code)}, "\n")
		return !strings.Contains(strings.ToLower(fields), text)
	})
	slices.SortFunc(list, func(a, b Partner) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Code, b.Code))
	})
	return list, err
}

// rightToLook admits whoever keeps the register or may find cases. It is not open to all, because
// it names contact persons.
func (r *Register) rightToLook(tx domain.Tx, by domain.Actor) domain.Action {
	if r.cfg.Authorizer.Check(tx, by, domain.SetUp, nil) == nil {
		return domain.SetUp
	}
	return domain.Find
}

// Load reads a partner and asks no permission. The error is NotFound.
func Load(tx domain.Tx, code domain.BalaiCode) (Partner, error) {
	return PartnersTable.Need(tx, domain.NodeOwner, code, domain.NotFound.Because("there is no such partner"))
}

func putPartner(tx domain.Tx, p Partner) error {
	return registerhistory.Put(tx, PartnersTable, string(p.Code), p, p.Changed)
}
