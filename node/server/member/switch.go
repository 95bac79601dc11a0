package member

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/federation"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/upgrade/releases"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// askProgramTimeout is how long a switch waits for a member to name its program.
const askProgramTimeout = 4 * time.Second

// A program is what a member has said of its release.
type program struct {
	balai    domain.BalaiCode
	version  string // empty if this node has never heard it
	answered bool   // just now; otherwise version is the last that was heard
}

func (p program) String() string { return fmt.Sprintf("%s (%s)", p.balai, p.version) }

// checkPrograms refuses a switch that a member is known to be unable to follow. It returns the members that did
// not confirm just now that they can.
func (rt *FederationRuntime) checkPrograms(ctx context.Context, terms membership.MotionTerms) (unchecked []domain.BalaiCode, err error) {
	isCatchingUp := rt.ledger.IsCatchingUp()
	programs, err := rt.askPrograms(ctx)
	if err != nil {
		return nil, err
	}
	for _, code := range terms.Without {
		if !slices.ContainsFunc(programs, func(p program) bool { return p.balai == code }) {
			if isCatchingUp {
				return nil, membership.ErrCatchingUp
			}
			return nil, domain.JoinFieldErrors(domain.FieldError{Field: "without", Words: "names a balai that is no other member"})
		}
	}
	var running, absent []string
	for _, p := range programs {
		verdict := releases.Judge(p.version, terms.Version)
		switch {
		case verdict == releases.Follows && p.answered:
		case verdict == releases.TooOld && p.answered:
			running = append(running, p.String())
		case verdict == releases.TooOld && !slices.Contains(terms.Without, p.balai):
			absent = append(absent, p.String())
		default:
			unchecked = append(unchecked, p.balai)
		}
	}
	return unchecked, cannotFollow(terms.Version, running, absent)
}

// cannotFollow names the members whose release is too old, and is nil if there are none.
func cannotFollow(version int, running, absent []string) error {
	var refused error
	switch {
	case len(running) > 0:
		refused = domain.Conflict.Because(
			"ledger version %d is too new for the release at %s: upgrade there first",
			version, strings.Join(slices.Concat(running, absent), ", "))
	case len(absent) > 0:
		refused = domain.Conflict.Because(
			"ledger version %d is too new for the release last reported by %s, with no answer now: upgrade there first. "+
				"For a balai that is gone, make a new request with --without CODE",
			version, strings.Join(absent, ", "))
	default:
		return nil
	}
	return refused
}

// askPrograms asks all other members at once which program they run.
func (rt *FederationRuntime) askPrograms(ctx context.Context) (programs []program, err error) {
	err = rt.ledger.View(func(v ledger.View) error {
		for _, m := range v.Members() {
			isMember := m.Standing == ledger.Active || m.Standing == ledger.Suspended
			if isMember && m.Code != rt.id.Code {
				programs = append(programs, program{balai: domain.BalaiCode(m.Code)})
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	peers := rt.peersByCode()
	var asking sync.WaitGroup
	for i := range programs {
		p := &programs[i]
		code := ledger.NodeID(p.balai)
		asking.Go(func() {
			if peers[code].State != federation.Away {
				p.answered = rt.askVersion(ctx, string(code), askProgramTimeout)
			}
			p.version = rt.lastProgram(code)
		})
	}
	asking.Wait()
	return programs, ctx.Err()
}

// lastProgram is the version that a member last reported, or empty. A restart forgets the members' answers, but
// gossip brings back what an absent member has stated about its health.
func (rt *FederationRuntime) lastProgram(code ledger.NodeID) string {
	if version := rt.versionOf(code); version != "" {
		return releases.Numbered(version)
	}
	stated := rt.healthOfOthers()[string(code)].Statement
	if stated == nil || stated.Vitals == nil {
		return ""
	}
	return releases.Numbered(stated.Vitals.Version)
}

// isNeedless reports whether a switch asks for a version that the federation has had since its founding.
// Scripts from the time when federations began with ledger.Common ask for it, and must not fail.
func isNeedless(v ledger.View, version int) bool {
	return version > int(ledger.Common) && version <= int(foundingVersion(v))
}

// signNeedless checks a signature as the ledger would, and changes nothing.
func (m *Member) signNeedless(x motion, a ledger.Approval) (membership.Decision, error) {
	err := m.view(func(_ *FederationRuntime, v ledger.View) error {
		state, _ := v.Realm()
		for _, key := range state.Officers {
			if ledger.KeyIDOf(key) == a.Officer && ed25519.Verify(key, x.Bytes(), a.Sig[:]) {
				return nil
			}
		}
		return errNoOfficer
	})
	if err != nil {
		return membership.Decision{}, err
	}
	return m.decision(x, true)
}
