package fsm

import (
	"errors"
	"slices"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// ServerID returns the name of an instance in Raft.
func ServerID(id ledger.RaftID) raft.ServerID { return raft.ServerID(id.String()) }

// RaftIDOf is the inverse of ServerID.
func RaftIDOf(server raft.ServerID) (id ledger.RaftID) {
	_ = id.UnmarshalText([]byte(server)) // zero if it is none; the guard lets no such id in
	return id
}

// DecodeConfiguration reads a configuration. Raft's decoder panics on bad
// bytes, so one peer could end every process.
func DecodeConfiguration(b []byte) (c raft.Configuration, err error) {
	defer func() {
		if recover() != nil {
			err = errors.New("malformed configuration")
		}
	}()
	c = raft.DecodeConfiguration(b)
	voters := 0
	seen := map[raft.ServerID]bool{}
	for _, s := range c.Servers {
		if s.ID == "" || s.Address == "" || seen[s.ID] || s.Suffrage != raft.Voter && s.Suffrage != raft.Nonvoter {
			return c, errors.New("malformed configuration")
		}
		seen[s.ID] = true
		if s.Suffrage == raft.Voter {
			voters++
		}
	}
	if voters == 0 {
		return c, errors.New("configuration without a voter")
	}
	return c, nil
}

// VotersOf returns the codes of a configuration's voters, in order.
func VotersOf(c raft.Configuration) (codes []ledger.NodeID) {
	for _, s := range c.Servers {
		if s.Suffrage == raft.Voter {
			codes = append(codes, ledger.NodeID(s.Address))
		}
	}
	slices.Sort(codes)
	return codes
}

// HasOneVoter reports whether a configuration has one voter only.
func HasOneVoter(c raft.Configuration) bool {
	voters := 0
	for _, s := range c.Servers {
		if s.Suffrage == raft.Voter {
			voters++
		}
	}
	return voters == 1
}

// Lists reports whether a configuration has an instance, with or without a vote.
func Lists(conf raft.Configuration, instance ledger.RaftID) bool {
	id := ServerID(instance)
	return slices.ContainsFunc(conf.Servers, func(s raft.Server) bool { return s.ID == id })
}
