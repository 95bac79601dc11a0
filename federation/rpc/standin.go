package rpc

import (
	"errors"
	"fmt"

	"serasi/federation/link"
)

// MaxStandInMembers is how many members an invitation names for a stand-in.
const MaxStandInMembers = 16

// A StandIn is part of an invitation for a lost member that was the inviter's only relay. The new machine
// cannot dial anybody. It waits at the old address, and relays between the members until they have admitted it.
type StandIn struct {
	Addr    string      // at which the members dial it
	Members []link.Host // that may use it, without addresses
}

func (s *StandIn) check() error {
	errs := []error{link.CheckAddr(s.Addr)}
	if len(s.Members) < 1 || len(s.Members) > MaxStandInMembers {
		errs = append(errs, fmt.Errorf("a stand-in has 1 to %d members", MaxStandInMembers))
	}
	for _, m := range s.Members {
		errs = append(errs, link.CheckID(m.ID))
	}
	return errors.Join(errs...)
}

func (s *StandIn) appendTo(b []byte) []byte {
	b = append(putShort(b, s.Addr), byte(len(s.Members)))
	for _, m := range s.Members {
		b = append(putShort(b, m.ID), m.Pin[:]...)
	}
	return b
}

func readStandIn(r *link.Decoder) *StandIn {
	s := &StandIn{Addr: r.Short()}
	for range min(r.Byte(), MaxStandInMembers+1) {
		m := link.Host{ID: r.Short()}
		copy(m.Pin[:], r.Take(len(m.Pin)))
		s.Members = append(s.Members, m)
	}
	return s
}
