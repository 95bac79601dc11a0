package publicrequest

import (
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// Way is how strangers come to the public port, and what their browsers make of it.
type Way interface {
	// Describe fills in Untrusted and Passage.
	Describe(*PublicPort)
	// Risk names the relay and the name for which a head can accept the risk; "" without a relay.
	Risk() string
	// SetAcceptedRisk takes the Risk that was accepted, or "".
	SetAcceptedRisk(risk string)
}

// The states of a PublicPassage.
const (
	PassageUnsafe    = "unsafe" // neither CAA nor the head's word allows it
	PassageOff       = "off"    // the public port is closed
	PassageUnreached = "unreached"
	PassageRefused   = "refused"
	PassageOpen      = "open"
)

// A PublicPassage brings visitors to a balai that nobody can dial, through another balai.
type PublicPassage struct {
	Relay        domain.BalaiCode `json:"carrier"`
	State        string           `json:"state" enum:"unsafe,off,unreached,refused,open"`
	Bound        bool             `json:"bound" doc:"A CAA record lets only this node get a certificate for the name"`
	Record       string           `json:"record,omitempty" doc:"That record, once the node has an ACME account"`
	RiskAccepted bool             `json:"riskAccepted" doc:"The head allows the passage without that record"`
}

// RiskWords are what a head types to accept that the relay could read what visitors send.
var RiskWords = domain.Label{ID: "saya menerima risikonya", EN: "I accept the risk"}

var riskRow = stored.Setting[string]{ID: "public risk"}

// AcceptRisk lets visitors come through the relay although no CAA record keeps it from posing as
// this balai. It holds for that relay and that name only. Empty words take it back.
//
// The error is Invalid unless the words are RiskWords, and Conflict if the settings name no relay.
func (s *Service) AcceptRisk(ctx context.Context, by domain.Actor, words string) (PublicPort, error) {
	words = strings.Trim(strings.Join(strings.Fields(words), " "), ".")
	what := "accept public risk"
	if words == "" {
		what = "withdraw public risk"
	}
	var on bool
	err := s.cfg.Write(ctx, by, access.OpenPublicPort, what, func(tx *domain.GuardedTx) (err error) {
		risk := ""
		switch {
		case words == "":
		case s.cfg.Way == nil || s.cfg.Way.Risk() == "":
			return domain.Conflict.Because("the settings name no relay for the public port")
		case !slices.ContainsFunc([]string{RiskWords.ID, RiskWords.EN}, func(w string) bool { return strings.EqualFold(w, words) }):
			return domain.JoinFieldErrors(domain.FieldError{Field: "words", Words: "must be the words: I accept the risk"})
		default:
			risk = s.cfg.Way.Risk()
		}
		if on, err = switchedOn(tx); err != nil {
			return err
		}
		return riskRow.Put(tx, risk)
	})
	if err != nil {
		return PublicPort{}, err
	}
	_ = s.ApplySwitch() // a port that does not open shows in the answer, and is tried again
	return s.describePort(on), nil
}

func (s *Service) describePort(on bool) PublicPort {
	p := PublicPort{On: on, Configured: s.cfg.Port.Configured(), Address: s.PublicURL()}
	if s.cfg.Way != nil {
		s.cfg.Way.Describe(&p)
	}
	return p
}
