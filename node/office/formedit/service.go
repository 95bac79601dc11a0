// Package formedit keeps the drafts of a balai's forms, edits them, and says what publishing one would change.
//
// A balai has one draft for each form, which all who may edit forms share. A draft is always a valid form.
package formedit

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

const (
	ofDrafts  = "form drafts" // in the audit trail
	maxDrafts = 20
)

var settingsRow = stored.Setting[drafts]{ID: "form drafts"}

// A Notifier tells users of something, inside a transaction.
type Notifier func(domain.Tx, access.Notice, ...domain.UserID) error

// A Service holds the use cases on drafts.
type Service struct {
	base  feature.Base
	forms *caseload.Forms
	tell  Notifier
}

// New returns a Service that publishes into library.
func New(base feature.Base, library *caseload.Forms, tell Notifier) *Service {
	return &Service{base, library, tell}
}

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers()}
}

// eventHandlers returns the handlers of domain events.
func (s *Service) eventHandlers() feature.EventHandlers {
	return feature.IgnoreAll("a draft holds questions, and nothing about people")
}

// drafts is the stored row. One counter numbers all versions, so that the page of a discarded draft cannot publish a later one.
type drafts struct {
	Counter uint64           `json:"counter"`
	ByCode  map[string]draft `json:"byCode"`
}

type draft struct {
	Form    forms.Form `json:"form"`
	Version uint64     `json:"version"`
	BasedOn forms.Ref  `json:"basedOn,omitempty"`
	Asked   time.Time  `json:"asked,omitzero"`
}

// A FormDraft is a form as it is being edited, compared with the version in use.
type FormDraft struct {
	Form      forms.Form     `json:"form"`
	Version   uint64         `json:"version" doc:"For If-Match. 0: there is no draft, and this is the form in use"`
	InUse     forms.Ref      `json:"inUse,omitempty" doc:"Missing: the form is new"`
	Outdated  bool           `json:"outdated,omitempty" doc:"Another version came into use after the draft was begun"`
	Changes   []forms.Change `json:"changes,omitempty"`
	Effects   []FormEffect   `json:"effects,omitempty"`
	NeedsHead bool           `json:"needsHead,omitempty"`
	Asked     time.Time      `json:"asked,omitzero" doc:"When the head was asked to publish it"`
}

// state is what one transaction has read.
type state struct {
	drafts
	library []forms.Form
	base    feature.Base
	tx      domain.Tx
}

func (s *Service) load(tx domain.Tx) (*state, error) {
	row, rowErr := settingsRow.Value(tx)
	library, err := forms.Available(tx)
	if row.ByCode == nil {
		row.ByCode = map[string]draft{}
	}
	return &state{row, library, s.base, tx}, cmp.Or(rowErr, err)
}

func (st *state) get(code string) (FormDraft, error) {
	was, inUse := forms.Current(st.library, code, st.base.Now())
	d, drafted := st.ByCode[code]
	if !inUse && !drafted {
		return FormDraft{}, domain.NotFound.Because("form %s is not known here", code)
	}
	out := FormDraft{Form: d.Form, Version: d.Version, Asked: d.Asked}
	if inUse {
		out.InUse = was.Ref()
	}
	editable, err := editableCopy(was)
	if !drafted {
		out.Form = editable
		return out, err
	}
	if err != nil {
		return out, err
	}
	history, err := forms.HistoryOf(st.tx, code)
	out.Outdated = d.BasedOn != out.InUse
	out.Changes = d.Form.Changes(editable)
	out.Effects = Effects(history, was, d.Form)
	out.NeedsHead = len(history.Weakenings(was, d.Form)) > 0
	return out, err
}

// put checks a form and makes it the draft.
func (st *state) put(f forms.Form) error {
	f.Balai, f.Version, f.From, f.Until = st.base.Balai, 0, string(st.base.Today()), ""
	fillEnglish(&f)
	was, inUse := forms.Current(st.library, f.Code, st.base.Now())
	if err := cmp.Or(checkUsable(was, f), domain.JoinFieldErrors(f.CheckUnnumbered()...)); err != nil {
		return err
	}
	before, drafted := st.ByCode[f.Code]
	if !drafted && len(st.ByCode) >= maxDrafts {
		return domain.Invalid.Because("there are %d drafts of forms already; publish or discard one", maxDrafts)
	}
	if !drafted && inUse {
		before.BasedOn = was.Ref()
	}
	st.Counter++
	st.ByCode[f.Code] = draft{Form: f, Version: st.Counter, BasedOn: before.BasedOn}
	return nil
}

func (s *Service) read(ctx context.Context, by domain.Actor, f func(*state) error) error {
	return s.base.Authorize(ctx, by, domain.SetUp, ofDrafts, func(tx domain.Tx) error {
		st, err := s.load(tx)
		if err != nil {
			return err
		}
		return f(st)
	})
}

// write runs f, which names the form that it has changed.
func (s *Service) write(ctx context.Context, by domain.Actor, f func(*domain.GuardedTx, *state) (string, error)) (d FormDraft, _ error) {
	err := s.base.Write(ctx, by, domain.SetUp, ofDrafts, func(tx *domain.GuardedTx) error {
		st, err := s.load(tx)
		if err != nil {
			return err
		}
		code, err := f(tx, st)
		if err == nil && code != "" {
			d, err = st.get(code)
		}
		if err != nil {
			return err
		}
		return settingsRow.Put(tx, st.drafts)
	})
	return stored.ZeroOnError(d, err)
}

// getVersion refuses a draft that has changed since the caller saw it.
func (st *state) getVersion(code string, version uint64) (FormDraft, error) {
	d, err := st.get(code)
	if err == nil && d.Version != version {
		err = domain.Stale(d, nil)
	}
	return d, err
}

// List returns the drafts.
func (s *Service) List(ctx context.Context, by domain.Actor) ([]FormDraft, error) {
	list := []FormDraft{}
	err := s.read(ctx, by, func(st *state) error {
		for _, code := range slices.Sorted(maps.Keys(st.ByCode)) {
			d, err := st.get(code)
			if err != nil {
				return err
			}
			list = append(list, d)
		}
		return nil
	})
	return stored.ZeroOnError(list, err)
}

// Get returns the draft of a form or, if there is none, the form in use.
func (s *Service) Get(ctx context.Context, by domain.Actor, code string) (d FormDraft, err error) {
	err = s.read(ctx, by, func(st *state) (err error) {
		d, err = st.get(code)
		return err
	})
	return d, err
}

// Create drafts a new form from pasted text. Its code begins with the balai's, so that the next balai
// does not take it for a form of its own.
func (s *Service) Create(ctx context.Context, by domain.Actor, in PastedSection) (FormDraft, error) {
	f := forms.Form{Title: domain.Label{ID: in.Title}, Signed: true}
	in.PastedQuestions = in.withDefaults()
	refusal := Read(in).AddSection(&f)
	return s.write(ctx, by, func(_ *domain.GuardedTx, st *state) (string, error) {
		if refusal != nil { // only now, because a missing right is told first
			return "", refusal
		}
		f.Code = st.freeCode()
		return f.Code, st.put(f)
	})
}

func (st *state) freeCode() string {
	for n := 1; ; n++ {
		code := fmt.Sprintf("%s-%d", st.base.Balai, n)
		_, drafted := st.ByCode[code]
		if !drafted && !slices.ContainsFunc(st.library, func(f forms.Form) bool { return f.Code == code }) {
			return code
		}
	}
}

// Edit changes a draft, and begins one if version is 0. The error is Invalid, Conflict, NotFound or Forbidden.
func (s *Service) Edit(
	ctx context.Context, by domain.Actor, code string, version uint64, edit func(*forms.Form) error,
) (FormDraft, error) {
	return s.write(ctx, by, func(_ *domain.GuardedTx, st *state) (string, error) {
		d, err := st.getVersion(code, version)
		if err != nil {
			return "", err
		}
		if err := edit(&d.Form); err != nil {
			return "", err
		}
		d.Form.Code = code
		return code, st.put(d.Form)
	})
}

// Discard deletes a draft.
func (s *Service) Discard(ctx context.Context, by domain.Actor, code string, version uint64) error {
	_, err := s.write(ctx, by, func(_ *domain.GuardedTx, st *state) (string, error) {
		_, err := st.getVersion(code, version)
		delete(st.ByCode, code)
		return "", err
	})
	return err
}

// Publish puts a draft into use from today. If it needs the head and by is none, the head is asked, and the draft stays.
func (s *Service) Publish(ctx context.Context, by domain.Actor, code string, version uint64) (FormDraft, error) {
	return s.write(ctx, by, func(tx *domain.GuardedTx, st *state) (string, error) {
		d, err := st.getVersion(code, version)
		switch {
		case err != nil || d.Version == 0:
			return code, err
		case d.NeedsHead && !slices.Contains(by.Roles, domain.Head):
			return code, s.askHead(tx, st, code)
		}
		d.Form.From = string(s.base.Today())
		err = s.forms.PutFormIn(tx, by, &d.Form)
		tx.Line.Why = "published " + string(d.Form.Ref())
		st.library = append(st.library, d.Form)
		delete(st.ByCode, code)
		return code, err
	})
}

func (s *Service) askHead(tx domain.Tx, st *state, code string) error {
	d := st.ByCode[code]
	users, err := domain.UsersTable.Rows(tx, domain.NodeOwner)
	if err != nil || !d.Asked.IsZero() {
		return err
	}
	var heads []domain.UserID
	for _, u := range users {
		if !u.Disabled && slices.Contains(u.Roles, domain.Head) {
			heads = append(heads, u.ID)
		}
	}
	d.Asked = s.base.Clock().UTC()
	st.ByCode[code] = d
	return s.tell(tx, access.Notice{Kind: access.NoticeFormDraft, About: code, By: d.Form.Title.ID}, heads...)
}
