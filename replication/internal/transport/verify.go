package transport

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
)

// verifyEntries checks what does not depend on the state of raft: that entries are
// of a kind we use and that commands are signed by whom they name. It is most of
// the work, and is done before the call takes its turn.
func (g *guard) verifyEntries(cmd any) error {
	req, ok := cmd.(*raft.AppendEntriesRequest)
	if !ok {
		return nil
	}
	applied := g.FSM.Applied() // before the roster: it may be older than that, never newer
	members := g.FSM.Roster()
	for _, e := range req.Entries {
		var err error
		switch e.Type {
		case raft.LogCommand:
			if e.Index > applied {
				err = g.verifyCommand(e, members, applied)
			}
		case raft.LogConfiguration:
			_, err = fsm.DecodeConfiguration(e.Data)
		case raft.LogNoop, raft.LogBarrier:
		default: // the deprecated peer types replace the whole configuration
			err = fmt.Errorf("type %v is not used here", e.Type)
		}
		if err == nil && len(e.Extensions) > 0 {
			err = errors.New("extensions are not used here")
		}
		if err != nil {
			return fmt.Errorf("entry %d: %w", e.Index, err)
		}
	}
	return nil
}

func (g *guard) verifyCommand(e *raft.Log, members *fsm.Roster, applied uint64) error {
	known, err := g.FSM.Vet(members, e.Data)
	if err != nil || known {
		return err
	}
	if applied < e.Index-1 {
		return nil // the command that makes the key known may lie before it
	}
	return errors.New("signed with a key of nobody")
}
