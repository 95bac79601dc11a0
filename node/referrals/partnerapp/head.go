package partnerapp

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
)

// Right is what the permission table asks of whoever keeps the programs: they come in by the public port.
const Right = access.OpenPublicPort

// How long a token lasts, in days.
const (
	UsualDays   = 365
	MaxDays     = 730
	OverlapDays = 7 // the token before goes on, so that the program can change over
)

// Apps are all programs of partners.
type Apps struct {
	Items    []App `json:"items"`
	OpenData bool  `json:"openData" doc:"Everybody may read the directory of all balai, without a token"`

	Candidates []AppCandidate `json:"candidates,omitempty" doc:"The partners that have no program, by name"`
}

// An AppCandidate is a partner that could connect a program.
type AppCandidate struct {
	Partner domain.BalaiCode `json:"partner"`
	Name    string           `json:"name"`
}

func candidates(tx domain.Tx, rows []appRow) (list []AppCandidate, err error) {
	all, err := partner.PartnersTable.Rows(tx, domain.NodeOwner)
	for _, p := range all {
		if !p.Ended && !slices.ContainsFunc(rows, func(row appRow) bool { return row.Partner == p.Code }) {
			list = append(list, AppCandidate{p.Code, p.Name})
		}
	}
	slices.SortStableFunc(list, func(a, b AppCandidate) int { return cmp.Compare(a.Name, b.Name) })
	return list, err
}

// look runs f for whoever may read about the programs. It names nobody, so only a refusal is in the trail.
func (s *Service) look(ctx context.Context, by domain.Actor, f func(domain.Tx) error) error {
	s.saving.RLock()
	defer s.saving.RUnlock()
	return s.cfg.Deny(ctx, by.Did(Right, ofProgram), s.cfg.ViewImpersonal(func(tx domain.Tx) error {
		if err := s.cfg.ForReading().Authorizer.Check(tx, by, Right, nil); err != nil {
			return err
		}
		return f(tx)
	}))
}

// ofProgram is what the audit trail calls a program.
const ofProgram = "program of a partner"

func (s *Service) shown(tx domain.Tx, row appRow) (App, error) {
	p, err1 := partner.Load(tx, row.Partner)
	tokens, err2 := s.live(tx, row)
	use, err3 := s.useOf(tx, row.Partner)
	app := App{
		Partner: row.Partner, Name: p.Name, AppTerms: row.AppTerms, On: len(tokens) > 0 && !p.Ended, Ended: p.Ended,
		Off: row.Off, Use: use, Version: row.Version,
	}
	for _, t := range tokens {
		app.Tokens = append(app.Tokens, AppToken{ID: t.id(), Through: t.Through, Made: t.Made, Expires: t.Expires})
	}
	return app, cmp.Or(err1, err2, err3)
}

// List returns all programs: first those that are on, then by name.
func (s *Service) List(ctx context.Context, by domain.Actor) (all Apps, err error) {
	all.Items = []App{}
	err = s.look(ctx, by, func(tx domain.Tx) error {
		rows, err := allRows(tx)
		for _, row := range rows {
			app, failed := s.shown(tx, row)
			all.Items, err = append(all.Items, app), cmp.Or(err, failed)
		}
		var err1, err2 error
		all.OpenData, err1 = openData(tx)
		all.Candidates, err2 = candidates(tx, rows)
		return cmp.Or(err, err1, err2)
	})
	rank := map[bool]int{false: 1}
	slices.SortStableFunc(all.Items, func(a, b App) int { return cmp.Or(rank[a.On]-rank[b.On], cmp.Compare(a.Name, b.Name)) })
	return all, err
}

// Get returns the program of a partner. If it has none yet, that is off and has version 0.
func (s *Service) Get(ctx context.Context, by domain.Actor, code domain.BalaiCode) (app App, err error) {
	err = s.look(ctx, by, func(tx domain.Tx) error {
		row, err := loadOrNew(tx, code)
		if err == nil {
			app, err = s.shown(tx, row)
		}
		return err
	})
	return app, err
}

func loadOrNew(tx domain.Tx, code domain.BalaiCode) (appRow, error) {
	if !partner.IsPartner(code) {
		return appRow{}, domain.NotFound.Because("there is no such partner")
	}
	if _, err := partner.Load(tx, code); err != nil {
		return appRow{}, err
	}
	row, err := load(tx, code)
	if errors.Is(err, errNoApp) {
		row.Scopes, err = []Scope{}, nil
	}
	return row, err
}

func (s *Service) change(ctx context.Context, by domain.Actor, code domain.BalaiCode, what string, f func(domain.Tx, *appRow) error) (app App, err error) {
	err = s.cfg.Write(ctx, by, Right, what, func(tx *domain.GuardedTx) error {
		row, err := loadOrNew(tx, code)
		if err != nil {
			return err
		}
		if err := f(tx, &row); err != nil {
			return err
		}
		tx.Line.Why = string(code) + " " + strings.Join(domain.StringsOf(row.Scopes...), ",") + ": " + row.Purpose
		if err := row.save(tx); err != nil {
			return err
		}
		app, err = s.shown(tx, row)
		return err
	})
	return stored.ZeroOnError(app, err)
}

// SetTerms says what the program of a partner may do, and why. It holds at once, also for the tokens that it has.
// The program is off until it has one.
func (s *Service) SetTerms(ctx context.Context, by domain.Actor, code domain.BalaiCode, in AppTerms) (App, error) {
	return s.change(ctx, by, code, ofProgram, func(tx domain.Tx, row *appRow) error {
		row.Purpose = strings.TrimSpace(in.Purpose)
		row.Scopes = slices.DeleteFunc(slices.Clone(Scopes), func(s Scope) bool { return !slices.Contains(in.Scopes, s) })
		_, err := partner.Keep(tx, code)
		return cmp.Or(domain.JoinFieldErrors(AppTerms{row.Purpose, in.Scopes}.check()...), err)
	})
}

// A NewAppToken says how a program gets in.
type NewAppToken struct {
	Days    int    `json:"days,omitempty" doc:"How long it lasts: 1 to 730; without it 365"`
	Through string `json:"through,omitempty" doc:"Instead of a secret: admit the central counter that has this code at another balai, as SRK/M00004"`
}

func (in NewAppToken) check(self domain.BalaiCode) error {
	var f domain.Checker
	if in.Days < 0 || in.Days > MaxDays {
		f.Addf("days", "must be 1 to %d", MaxDays)
	}
	balai, code, _ := strings.Cut(in.Through, "/")
	if at := domain.BalaiCode(balai); in.Through != "" && (!domain.IsBalai(at) || at == self || !partner.IsPartner(domain.BalaiCode(code))) {
		f.Addf("through", "must be the code of another balai and that of the counter there, as SRK/M00004")
	}
	return domain.JoinFieldErrors(f...)
}

// AddToken switches a program on, or replaces its token. The newest token before goes on for OverlapDays, and all
// older ones end. The secret is in the last token of the answer, and is not kept.
func (s *Service) AddToken(ctx context.Context, by domain.Actor, code domain.BalaiCode, in NewAppToken) (App, error) {
	in.Through = strings.ToUpper(strings.TrimSpace(in.Through))
	secret, t := "", tokenRow{Hash: hashThrough(in.Through), Through: in.Through, Made: s.now()}
	if t.Expires = t.Made.AddDate(0, 0, cmp.Or(in.Days, UsualDays)); in.Through == "" {
		secret = newSecret()
		t.Hash = hashOf(secret)
	}
	app, err := s.change(ctx, by, code, "token of a program", func(tx domain.Tx, row *appRow) error {
		if err := cmp.Or(in.check(s.cfg.Balai), s.mayAdd(tx, *row, t)); err != nil {
			return err
		}
		if err := s.makeWayFor(tx, row, t); err != nil {
			return err
		}
		row.Tokens, row.Off = append(row.Tokens, t), time.Time{}
		return access.AppTokensTable.Put(tx, domain.NodeOwner, t.Hash, row.ref(t))
	})
	if err == nil {
		app.Tokens[len(app.Tokens)-1].Secret = secret
	}
	return app, err
}

func (s *Service) mayAdd(tx domain.Tx, row appRow, t tokenRow) error {
	p, err := partner.Load(tx, row.Partner)
	ref, failed := s.opens(tx, t.Hash)
	switch {
	case err != nil, failed != nil:
		return cmp.Or(err, failed)
	case row.Version == 0:
		return domain.Conflict.Because("say first what this program may do, and for what purpose")
	case p.Ended:
		return domain.Conflict.Because("the balai works with this partner no more")
	case ref != "" && ref != row.ref(t):
		return domain.JoinFieldErrors(domain.FieldError{Field: "through", Words: "is admitted as another partner; switch that one off first"})
	}
	return nil
}

// makeWayFor ends what t replaces. A program has one counter, and at most two secrets.
func (s *Service) makeWayFor(tx domain.Tx, row *appRow, t tokenRow) error {
	alike := func(old tokenRow) bool { return (old.Through == "") == (t.Through == "") }
	live, err := s.live(tx, *row)
	if err != nil {
		return err
	}
	goesOn := ""
	for _, old := range live {
		if alike(old) && t.Through == "" {
			goesOn = old.Hash
		}
	}
	for i, old := range row.Tokens {
		if last := t.Made.AddDate(0, 0, OverlapDays); old.Hash == goesOn && old.Expires.After(last) {
			row.Tokens[i].Expires = last
		}
	}
	return s.revoke(tx, row, func(old tokenRow) bool { return alike(old) && old.Hash != goesOn })
}

// Revoke ends one token at once or, without an id, all: the program is then off. It works during the review
// after a restore too.
func (s *Service) Revoke(ctx context.Context, by domain.Actor, code domain.BalaiCode, id string) (App, error) {
	by.TakesBack = true
	return s.change(ctx, by, code, "end of a program's token", func(tx domain.Tx, row *appRow) error {
		named := func(t tokenRow) bool { return id == "" || t.id() == id }
		if row.Version == 0 {
			return errNoApp
		}
		if id != "" && !slices.ContainsFunc(row.Tokens, named) {
			return domain.NotFound.Because("there is no such token")
		}
		err := s.revoke(tx, row, named)
		if len(row.Tokens) == 0 {
			row.Off = cmp.Or(row.Off, s.now())
		}
		return err
	})
}

var openDataRow = stored.Setting[bool]{ID: "open data"}

func openData(tx domain.Tx) (bool, error) {
	return openDataRow.Value(tx)
}

// SetOpenData gives the scope Directory to everybody, or takes it back.
func (s *Service) SetOpenData(ctx context.Context, by domain.Actor, on bool) error {
	what := "open data on"
	if by.TakesBack = !on; !on {
		what = "open data off"
	}
	return s.cfg.Write(ctx, by, Right, what, func(tx *domain.GuardedTx) error {
		return openDataRow.Put(tx, on)
	})
}
