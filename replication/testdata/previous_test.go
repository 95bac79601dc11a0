package replication_test

// .ci/previous-ledger adds this file to the tests of replication, beside the previous release's code as package previous.

import (
	"context"
	"errors"
	"reflect"

	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/replication/previous"
	"serasi/replication/voting"
)

func init() { previousRelease = openPrevious }

func openPrevious(c replication.Config, _ hooks) (replica, error) {
	conf := convert[previous.Config](c)
	conf.FailPoint, conf.Forward = c.FailPoint, previousForwarder{c.Forward}
	r, err := previous.Open(conf)
	return previousReplica{r}, err
}

// convert copies the exported fields that two releases of a struct have in common.
func convert[To any](from any) (to To) {
	copyValue(reflect.ValueOf(&to).Elem(), reflect.ValueOf(from))
	return to
}

func copyValue(to, from reflect.Value) {
	switch {
	case !from.IsValid() || !to.CanSet():
	case from.CanConvert(to.Type()):
		to.Set(from.Convert(to.Type()))
	case to.Kind() == reflect.Struct:
		for field, value := range to.Fields() {
			copyValue(value, from.FieldByName(field.Name))
		}
	case to.Kind() == reflect.Slice:
		to.Set(reflect.MakeSlice(to.Type(), from.Len(), from.Len()))
		for i := range from.Len() {
			copyValue(to.Index(i), from.Index(i))
		}
	}
}

type previousReplica struct{ *previous.Replica }

func (r previousReplica) Status() replication.Status {
	return convert[replication.Status](r.Replica.Status())
}

func (r previousReplica) Receive(ctx context.Context, from string, proposal []byte) ([]byte, error) {
	result, err := r.Replica.Receive(ctx, from, proposal)
	if notLeader, is := errors.AsType[previous.NotLeader](err); is {
		return nil, replication.NotLeader(notLeader)
	}
	return result, err
}

func (r previousReplica) ReadIndex(ctx context.Context) (replication.ReadPoint, error) {
	at, err := r.Replica.ReadIndex(ctx)
	return replication.ReadPoint(at), err
}

// OutlookWithout spares the previous release the same decisions as this one, so that their schedules can be compared.
func (r previousReplica) OutlookWithout(code ledger.NodeID, isHeard func(ledger.NodeID) bool) (o voting.Outlook[ledger.NodeID]) {
	status := r.Replica.Status()
	r.Present(func(v ledger.View) {
		group := voting.Group[ledger.NodeID]{IsHeard: isHeard}
		for _, m := range v.Members() {
			votes := m.Raft == status.Raft && status.RaftVoter
			for _, p := range status.Peers {
				votes = votes || p.Code == m.Code && p.Voter
			}
			if votes {
				group.Voters = append(group.Voters, m.Code)
			}
			if votes && !m.Standing.MayAct() {
				group.Barred = append(group.Barred, m.Code)
			}
		}
		o = group.Without(code)
	})
	return o
}

type previousForwarder struct{ replication.Forwarder }

func (f previousForwarder) Propose(ctx context.Context, leader string, proposal []byte) ([]byte, error) {
	result, err := f.Forwarder.Propose(ctx, leader, proposal)
	if notLeader, is := errors.AsType[replication.NotLeader](err); is {
		return nil, previous.NotLeader(notLeader)
	}
	return result, err
}

func (f previousForwarder) ReadIndex(ctx context.Context, leader string) (previous.ReadPoint, error) {
	at, err := f.Forwarder.ReadIndex(ctx, leader)
	return previous.ReadPoint(at), err
}
