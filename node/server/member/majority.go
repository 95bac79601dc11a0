package member

import (
	"errors"
	"regexp"
	"strings"
	"unicode"

	"serasi/federation/rpc"
	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// A noMajority lists the voters without which there is no majority.
type noMajority string

// refusal says what every command and page says.
func (missing noMajority) refusal() error {
	return health.NoMajorityRefusal(string(missing))
}

// A newcomer gets only the list, because the text of an error between nodes is short.
const noMajorityPrefix = "no majority without "

var phoneNumber = regexp.MustCompile(` \([^)]*\)`)

// hindranceFor tells a stranger nothing.
func (rt *FederationRuntime) hindranceFor(gate joinService, r rpc.JoinRequest) string {
	_, isInvited := gate.invited(r)
	_, isDeferred, _ := findDeferred(rt.folder, r) // one that cannot be read is none
	if !isInvited && !isDeferred {
		return ""
	}
	return missingVoters(rt).forNewcomer()
}

// forNewcomer leaves the phone numbers out of a long list.
func (missing noMajority) forNewcomer() string {
	const longest = 200
	switch words := noMajorityPrefix + string(missing); {
	case missing == "":
		return ""
	case len(words) > longest:
		return phoneNumber.ReplaceAllString(words, "")
	default:
		return words
	}
}

// majorityNotice is empty as soon as there is a leader, which the last examination may not have seen yet.
func (rt *FederationRuntime) majorityNotice() health.MajorityNotice {
	if rt.deps.Majority == nil || rt.ledger.Status().Leader != "" {
		return health.MajorityNotice{}
	}
	return rt.deps.Majority()
}

func missingVoters(c *FederationRuntime) noMajority { return noMajority(c.majorityNotice().Missing) }

// missingAtInviter returns the voters that the inviter's answer names, or "" if it is another error.
func missingAtInviter(err error) noMajority {
	if !errors.Is(err, rpc.Unavailable) {
		return ""
	}
	_, list, _ := strings.Cut(err.Error(), noMajorityPrefix)
	if strings.ContainsFunc(list, unicode.IsControl) {
		return ""
	}
	return noMajority(list)
}

// RaftVoters returns the balai whose votes make the majority, in order. It is empty until this node is admitted.
func (m *Member) RaftVoters() (voters []domain.BalaiCode) {
	c := m.Connection()
	if c == nil {
		return nil
	}
	for _, code := range c.ledger.Status().RaftVoters() {
		voters = append(voters, domain.BalaiCode(code))
	}
	return voters
}
