// Package training lets staff practise on invented people inside their own balai.
//
// The practice ground is a second set of features with a database of its own. No real feature knows
// of it, so no report, backup or alert has to leave anything out. The real database holds the
// switch and its audit lines, and nothing else.
package training

import (
	"context"
	"net/http"
	"slices"
	"sync"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
)

// Balai is the code of the practice ground, so it stands in each of its case and letter numbers.
const Balai domain.BalaiCode = "LATIHAN"

// Roles are those that a trainee can take. There is no admin IT and no watcher: the ground has no node to run.
var Roles = slices.DeleteFunc(slices.Clone(staffing.Roles), func(r domain.Role) bool {
	return r == domain.AdminIT || r == staffing.Watcher || r == staffing.Ministry
})

// A Ground is an open practice ground.
type Ground interface {
	// Serve answers a request for a page as the invented colleague who has that role.
	Serve(w http.ResponseWriter, r *http.Request, as domain.Role)
	// Destroy closes the ground and removes all its data.
	Destroy() error
}

// Setting says whether staff can enter the practice ground.
type Setting struct {
	On bool `json:"on"`
}

var settingRow = stored.Setting[Setting]{ID: "training"}

// Mode is the switch and the ground. It is safe for concurrent use.
type Mode struct {
	guard domain.Guard
	build func(context.Context) (Ground, error)

	mu     sync.Mutex // guards what follows; held while a ground is built, so that there is only one
	ground Ground     // nil until somebody enters
	closed bool
}

// New returns the training mode of a balai. It calls build when the first trainee enters.
func New(guard domain.Guard, build func(context.Context) (Ground, error)) *Mode {
	return &Mode{guard: guard, build: build}
}

// IsOn reports whether the mode is switched on. A switch that cannot be read is off.
func (m *Mode) IsOn() bool {
	var s Setting
	err := m.guard.ViewImpersonal(func(tx domain.Tx) error {
		_, err := settingRow.Get(tx, &s)
		return err
	})
	return err == nil && s.On
}

// Setting returns the switch to anybody who works here.
func (m *Mode) Setting(_ context.Context, by domain.Actor) (Setting, error) {
	err := m.guard.ViewImpersonal(func(tx domain.Tx) error { return m.guard.Authorizer.Check(tx, by, domain.ReadStatus, nil) })
	return Setting{On: err == nil && m.IsOn()}, err
}

// Switch turns the mode on or off. Turning it off destroys all that was practised.
func (m *Mode) Switch(ctx context.Context, by domain.Actor, s Setting) (Setting, error) {
	what := "off"
	if s.On {
		what = "on"
	}
	err := m.guard.Write(ctx, by, access.RunTraining, what, func(tx *domain.GuardedTx) error {
		return settingRow.Put(tx, s)
	})
	if err != nil || s.On {
		return s, err
	}
	return s, m.destroyGround()
}

// Reset destroys all that was practised. The next trainee finds the invented people as they began.
func (m *Mode) Reset(ctx context.Context, by domain.Actor) error {
	if err := m.guard.Write(ctx, by, access.RunTraining, "reset", func(*domain.GuardedTx) error { return nil }); err != nil {
		return err
	}
	return m.destroyGround()
}

// Ground returns the practice ground. The error is Conflict while the mode is off.
func (m *Mode) Ground(ctx context.Context) (Ground, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed || !m.IsOn() {
		return nil, domain.Conflict.Because("the training mode is off")
	}
	if m.ground == nil {
		ground, err := m.build(context.WithoutCancel(ctx)) // others wait for it too
		if err != nil {
			return nil, err
		}
		m.ground = ground
	}
	return m.ground, nil
}

// Close destroys the ground for good.
func (m *Mode) Close() error {
	m.mu.Lock()
	m.closed = true
	m.mu.Unlock()
	return m.destroyGround()
}

func (m *Mode) destroyGround() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	ground := m.ground
	if m.ground = nil; ground == nil {
		return nil
	}
	return ground.Destroy()
}
