package feature_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/feature"
)

type answering feature.EventHandlers

func (a answering) Hooks() feature.Hooks { return feature.Hooks{Events: feature.EventHandlers(a)} }

func TestAFeatureMustHandleEachEvent(t *testing.T) {
	answers := feature.IgnoreAll("it keeps nothing")
	if err := new(feature.Facts).Reach(answering(answers)); err != nil {
		t.Fatal(err)
	}
	answers.Joined, answers.Death = feature.EventHandler[feature.Joined]{}, feature.Ignore[feature.Death]("")
	err := new(feature.Facts).Reach(answering(answers))
	if err == nil || !strings.Contains(err.Error(), "fact Joined") || !strings.Contains(err.Error(), "fact Death") || strings.Contains(err.Error(), "Handover") {
		t.Errorf("a feature that lacks two handlers: %v", err)
	}
}

func TestAFeatureMustHandleARetraction(t *testing.T) {
	answers := feature.IgnoreAll("it keeps nothing")
	answers.Retracted = feature.EventHandler[feature.Retracted]{}
	if err := new(feature.Facts).Reach(answering(answers)); err == nil || !strings.Contains(err.Error(), "fact Retracted") {
		t.Errorf("a feature that lacks that handler: %v", err)
	}
}

func TestAFailingHandlerRollsBackTheWholeEvent(t *testing.T) {
	var refusal error
	writes, fails := feature.IgnoreAll("none"), feature.IgnoreAll("none")
	writes.ClosedAccount = feature.Follows(func(tx domain.Tx, f feature.ClosedAccount) error {
		return tx.Put(table.RequestLoads, domain.NodeOwner, string(f.User), true)
	})
	fails.ClosedAccount = feature.Follows(func(domain.Tx, feature.ClosedAccount) error { return refusal })
	facts, store := new(feature.Facts), &domaintest.Store{}
	if err := facts.Reach(answering(writes), answering(fails)); err != nil {
		t.Fatal(err)
	}
	raise := func(tx domain.Tx) error { return feature.Raise(facts, tx, feature.ClosedAccount{User: "u"}) }
	refusal = errors.New("the disk is full")
	if err := store.Update(t.Context(), raise); !errors.Is(err, refusal) || store.Count(table.RequestLoads) != 0 {
		t.Errorf("an answer that fails: %v, with %d rows", err, store.Count(table.RequestLoads))
	}
	refusal = nil
	if err := store.Update(t.Context(), raise); err != nil || store.Count(table.RequestLoads) != 1 {
		t.Errorf("%v, with %d rows", err, store.Count(table.RequestLoads))
	}
	if err := store.View(func(tx domain.Tx) error { return feature.Raise(facts, tx, "a rumour") }); err == nil {
		t.Error("what is no fact was raised")
	}
}
