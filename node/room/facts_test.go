package room_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/table"
	"serasi/node/room"
)

type answering room.Answers

func (a answering) Answers() room.Answers { return room.Answers(a) }

func TestARoomMustAnswerEachFact(t *testing.T) {
	answers := room.NothingFollows("it keeps nothing")
	if err := new(room.Facts).Reach(answering(answers)); err != nil {
		t.Fatal(err)
	}
	answers.Joined, answers.Death = room.Answer[room.Joined]{}, room.Nothing[room.Death]("")
	err := new(room.Facts).Reach(answering(answers))
	if err == nil || !strings.Contains(err.Error(), "fact Joined") || !strings.Contains(err.Error(), "fact Death") || strings.Contains(err.Error(), "Handover") {
		t.Errorf("a room without two answers: %v", err)
	}
}

func TestARoomMustAnswerARetraction(t *testing.T) {
	answers := room.NothingFollows("it keeps nothing")
	answers.Retracted = room.Answer[room.Retracted]{}
	if err := new(room.Facts).Reach(answering(answers)); err == nil || !strings.Contains(err.Error(), "fact Retracted") {
		t.Errorf("a room without that answer: %v", err)
	}
}

func TestAFactIsKeptWithAllThatFollowsOrNotAtAll(t *testing.T) {
	var refusal error
	writes, fails := room.NothingFollows("none"), room.NothingFollows("none")
	writes.ClosedAccount = room.Follows(func(tx casework.Tx, f room.ClosedAccount) error {
		return tx.Put(table.RequestLoads, casework.NodeOwner, string(f.User), true)
	})
	fails.ClosedAccount = room.Follows(func(casework.Tx, room.ClosedAccount) error { return refusal })
	facts, store := new(room.Facts), &caseworktest.Store{}
	if err := facts.Reach(answering(writes), answering(fails)); err != nil {
		t.Fatal(err)
	}
	raise := func(tx casework.Tx) error { return room.Raise(facts, tx, room.ClosedAccount{User: "u"}) }
	refusal = errors.New("the disk is full")
	if err := store.Update(t.Context(), raise); !errors.Is(err, refusal) || store.Count(table.RequestLoads) != 0 {
		t.Errorf("an answer that fails: %v, with %d rows", err, store.Count(table.RequestLoads))
	}
	refusal = nil
	if err := store.Update(t.Context(), raise); err != nil || store.Count(table.RequestLoads) != 1 {
		t.Errorf("%v, with %d rows", err, store.Count(table.RequestLoads))
	}
	if err := store.View(func(tx casework.Tx) error { return room.Raise(facts, tx, "a rumour") }); err == nil {
		t.Error("what is no fact was raised")
	}
}
