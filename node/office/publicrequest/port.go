package publicrequest

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// Port is the network port for families and partners.
type Port interface {
	// Configured reports whether the settings of the node name an address.
	Configured() bool
	// Listen opens or closes the port. It does nothing if the port is in that state.
	Listen(on bool) error
	// URL is the address that people type, or "" while the port is closed.
	URL() string
}

// PublicPort is the state of the public port.
type PublicPort struct {
	On         bool   `json:"on" doc:"The head has switched it on"`
	Configured bool   `json:"configured" doc:"The setting public names an address"`
	Address    string `json:"address,omitempty" doc:"What people type; absent while nothing listens"`

	Untrusted bool           `json:"untrusted,omitempty" doc:"Browsers warn of its certificate"`
	Passage   *PublicPassage `json:"passage,omitempty" doc:"Present if visitors come through another balai"`
}

var switchRow = stored.Setting[bool]{ID: "public port"}

func switchedOn(tx domain.Tx) (bool, error) {
	return switchRow.Value(tx)
}

// PublicURL is the address of the public pages without a final slash, or "" while the port is closed.
func (s *Service) PublicURL() string { return s.cfg.Port.URL() }

// PublicPort returns the state of the port.
func (s *Service) PublicPort(ctx context.Context, by domain.Actor) (p PublicPort, err error) {
	err = s.readSettings(ctx, by, func(tx domain.Tx) error {
		on, err := switchedOn(tx)
		p = s.describePort(on)
		return err
	})
	return p, err
}

// SwitchPort opens or closes the port at once, and for later starts of the node.
//
// The error is Conflict if the settings name no address. It is Unavailable if the port cannot be
// opened; the switch then stays on, and the node tries again.
func (s *Service) SwitchPort(ctx context.Context, by domain.Actor, on bool) (PublicPort, error) {
	what := "public port off"
	if by.TakesBack = !on; on {
		what = "public port on"
	}
	err := s.cfg.Write(ctx, by, access.OpenPublicPort, what, func(tx *domain.GuardedTx) error {
		if on && !s.cfg.Port.Configured() {
			return domain.Conflict.Because("the IT administrator must first give the setting public an address")
		}
		return switchRow.Put(tx, on)
	})
	if err != nil {
		return PublicPort{}, err
	}
	if s.ApplySwitch() != nil { // the node logs the cause at its next try
		return PublicPort{}, domain.Unavailable.Because("the public port cannot be opened; tell the IT administrator")
	}
	return s.describePort(on), nil
}

// ApplySwitch puts the port into the state that the head chose.
func (s *Service) ApplySwitch() error {
	s.switching.Lock()
	defer s.switching.Unlock()
	var on bool
	var risk string
	err := s.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		if on, err = switchedOn(tx); err == nil {
			_, err = riskRow.Get(tx, &risk)
		}
		return err
	})
	if err != nil {
		return err
	}
	if s.cfg.Way != nil {
		s.cfg.Way.SetAcceptedRisk(risk)
	}
	return s.cfg.Port.Listen(on && s.cfg.Port.Configured())
}
