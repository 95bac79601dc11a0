package member

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff"
	"serasi/node/server/datadir"
	"serasi/replication"
	"serasi/replication/ledger"
)

// RememberMembers stores the members beside the cases, so that a node restored from
// the next backup finds somebody to ask.
func (m *Member) RememberMembers(ctx context.Context) error {
	c := m.Connection()
	if c == nil {
		return nil
	}
	members := c.members()
	if !c.isAmong(members) { // the list may be out of date
		return nil
	}
	return m.folder.ChangeIdentity(ctx, func(id *datadir.Identity) { id.Introduced = storedPeers(activePeers(members)) })
}

// Move takes a restored node that has found no member with a ledger to another federation, which has invited the balai.
func Move(ctx context.Context, cfg datadir.Config, invitation string) (SetupResult, error) {
	_, err := ParseInvitation(invitation)
	if err = errors.Join(err, cfg.Check()); err != nil {
		return SetupResult{}, err
	}
	return datadir.Use(cfg, func(f *datadir.Folder) (SetupResult, error) {
		if err := leaveFederation(ctx, f); err != nil {
			return SetupResult{}, err
		}
		return MoveTo(ctx, f, invitation)
	})
}

// MoveTo asks another federation to admit a folder that has no ledger.
func MoveTo(ctx context.Context, f *datadir.Folder, invitation string) (SetupResult, error) {
	inv, err := ParseInvitation(invitation)
	if err != nil {
		return SetupResult{}, err
	}
	id := f.ID
	id.Federation = inv.Federation
	return reincarnate(ctx, f, id, nil, invitation)
}

// foundRestored founds a new federation with a folder that was restored already, and has found no member with a ledger.
// It can be interrupted and repeated.
func foundRestored(ctx context.Context, f *datadir.Folder, founding Founding) (SetupResult, error) {
	founding.Code, founding.Zone = string(f.ID.Code), f.ID.Zone
	if err := founding.Check(); err != nil {
		return SetupResult{}, err
	}
	if err := leaveFederation(ctx, f); err != nil {
		return SetupResult{}, err
	}
	made, err := FoundAgain(ctx, f, founding)
	if err != nil {
		return made, err
	}
	return made, recordOffline(ctx, f, "found the ledger again")
}

// leaveFederation clears a folder for another ledger, unless its federation still has one, here or at a member that answers.
// A ledger of any other federation is what an interrupted founding has left.
func leaveFederation(ctx context.Context, f *datadir.Folder) error {
	var hasOwnLedger bool
	_ = replication.Peek(f.Config.Dir, func(v ledger.View) error { // one that cannot be read is none
		state, isFounded := v.Realm()
		hasOwnLedger = isFounded && state.ID == f.ID.Federation && !isShutOutAlone(f, v)
		return nil
	})
	if hasOwnLedger {
		return domain.Conflict.Because("the federation is not lost: %s still has its ledger", f.ID.Code)
	}
	caller, err := Call(f.Config, f.ID)
	if err != nil {
		return err
	}
	members := caller.Ping(ctx)
	if err := caller.Close(); err != nil {
		return err
	}
	if living, found := domain.First(members, func(m Survivor) bool { return m.Event > 0 }); found {
		return domain.Conflict.Because("the federation is not lost: %s still has its ledger", living.Code)
	}
	if err := replication.Forget(f.Config.Dir); err != nil {
		return err
	}
	return replication.Wipe(f.Config.Dir)
}

// FoundAgain founds a new federation with a folder that has no ledger. It keeps the balai's signing key, because people
// check its letters with it.
func FoundAgain(ctx context.Context, f *datadir.Folder, founding Founding) (SetupResult, error) {
	founding.FromBackup = true
	if err := founding.Check(); err != nil {
		return SetupResult{}, err
	}
	id := f.ID
	_, _ = rand.Read(id.Raft[:])
	id.Incarnation++
	id.Advertise, id.Invitation, id.Introduced, id.Renew, id.Seal, id.Next = advertised(f.Config), "", nil, false, nil, nil
	id.Succeeds = nil
	if err := foundLedger(ctx, f, &id, founding); err != nil {
		return SetupResult{}, err
	}
	made := SetupResult{Code: string(id.Code), Federation: id.Federation.String(), Address: id.Advertise}
	return made, saveIdentity(ctx, f, id)
}

// saveIdentity ends the handoffs of the former federation in the same transaction, if id is that of another.
func saveIdentity(ctx context.Context, f *datadir.Folder, id datadir.Identity) error {
	if id.Federation == f.ID.Federation {
		return f.SaveIdentity(ctx, id)
	}
	return f.SaveIdentityWith(ctx, id, handoff.BeginNewFederation)
}

// reincarnate draws a new raft id and sealing key, or all keys if there is an
// invitation, and removes the raft files. The known members, if any, replace those
// that the node was introduced to. The identity is durable before the files go, so
// that openLedger can finish the removal after a crash.
func reincarnate(
	ctx context.Context, f *datadir.Folder, id datadir.Identity, known []datadir.Peer, invitation string, succeeds ...ledger.RaftID,
) (made SetupResult, err error) {
	id.Succeeds = succeeds
	applyAddress(&id, f.Config.Advertise)
	if invitation != "" {
		id, made, err = askWithNewKeys(ctx, f, id, invitation)
	} else {
		_, _ = rand.Read(id.Raft[:])
		id.Renew = true
		id.Seal, err = handoff.NewSealKey(ctx, f.DB, f.Clock())
	}
	if err != nil {
		return made, err
	}
	made.Code, made.Federation = string(id.Code), id.Federation.String()
	id.Incarnation++
	if len(known) > 0 {
		id.Introduced = known
	}
	if err := saveIdentity(ctx, f, id); err != nil {
		return made, err
	}
	if err := recordOffline(ctx, f, "return as a new incarnation"); err != nil {
		return made, err
	}
	return made, replication.Wipe(f.Config.Dir)
}

// askWithNewKeys gives a former member new keys, and asks the officers to admit them.
func askWithNewKeys(
	ctx context.Context, f *datadir.Folder, id datadir.Identity, invitation string,
) (next datadir.Identity, made SetupResult, err error) {
	inv, err := ParseInvitation(invitation)
	if err != nil {
		return id, made, err
	}
	if inv.Code != string(id.Code) || inv.Federation != id.Federation {
		return id, made, notInvited(id.Code)
	}
	next, err = NewIdentity(id.Code, id.Zone, id.Advertise, id.Created)
	if err != nil {
		return id, made, err
	}
	next.Incarnation, next.Overruled = id.Incarnation, id.Overruled
	made, err = askToJoin(ctx, f, &next, invitation, inv)
	return next, made, err
}

func notInvited(code ledger.NodeID) error {
	return domain.JoinFieldErrors(domain.FieldError{Field: "invitation", Words: fmt.Sprintf("is not for %s in its federation", code)})
}

// ReviewLinks are the links of a folder that was just restored, at the address that its pages will have.
func ReviewLinks(f *datadir.Folder) (links [2]string) {
	for i, code := range f.ReviewCodes {
		scheme := "https://"
		if f.Config.InsecureHTTP {
			scheme = "http://"
		}
		pages := scheme + advertised(datadir.Config{Listen: f.Config.People})
		links[i] = cmp.Or(strings.TrimSuffix(f.Config.PeopleURL, "/"), pages) + access.ReviewPage + "#" + code
	}
	return links
}

// recordOffline writes the audit line of a command on a stopped node, which has no user.
func recordOffline(ctx context.Context, f *datadir.Folder, act string) error {
	return f.Record(ctx, domain.AuditEntry{Via: "machine", Act: act, Outcome: domain.Done})
}

// isShutOutAlone reports whether the only member has lost the key that its ledger lists, so that nobody can ever write there.
func isShutOutAlone(f *datadir.Folder, v ledger.View) bool {
	id := f.ID
	self, _ := v.Member(id.Code)
	promoteKeys(&id, self, f.Clock())
	return len(v.Members()) == 1 && !bytes.Equal(self.SignKey(), id.PublicKey())
}
