package revocation

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A node that was restored to a time before a person arrived fetches her file again, and gives it a new id. The records
// of what was revoked since name the old id. So each arrival has a record too, which links its id to the handle under
// which all balai know the case. Revocations of an id that the node lacks are stored under that handle, and are carried
// out when the file is here.

// ArrivalTopic is the topic of the record that links an id to a handle. The word is stored.
const ArrivalTopic = "arrival"

// Rows of Settings.
var (
	// The id ends with the id that the case had; it stays, because another peer may answer later.
	lostArrivalRow = stored.Setting[Arrival]{ID: "lost arrival "}
	deferredRow    = stored.Setting[[]Deferred]{ID: "deferred revocations "} // and a handle
)

// An Arrival is what the record of an arrived case says, as JSON.
type Arrival struct {
	Handle string    `json:"handle"`
	Opened time.Time `json:"opened"` // the ids of some contacts are derived from it
}

// ReadArrival is the Read of the rule with ArrivalTopic.
func ReadArrival(tx domain.Tx, subject Effect) (says string, known bool, _ error) {
	c, err := domain.CasesTable.Row(tx, subject.ID, subject.ID)
	if err != nil {
		return "", false, err
	}
	if c.From == "" || c.Handle == "" {
		return "", false, nil
	}
	text, err := json.Marshal(Arrival{Handle: c.Handle, Opened: c.Opened.UTC()})
	return string(text), true, err
}

// NoteLostArrival carries out a record with ArrivalTopic. It does nothing if the store has that case.
func NoteLostArrival(tx domain.Tx, e Effect) error {
	var a Arrival
	if err := json.Unmarshal([]byte(e.Says), &a); err != nil {
		return errors.New("the record of an arrival cannot be read")
	}
	isHere, err := stored.Has(tx, table.Cases, e.ID, e.ID)
	if err != nil {
		return err
	}
	if isHere {
		return nil
	}
	return lostArrivalRow.Of(e.ID).Put(tx, a)
}

// ArrivalsFirst orders subjects so that an arrival is known before the revocations of its case are carried out.
func ArrivalsFirst(a, b Effect) int {
	rank := func(e Effect) int {
		if e.Table == table.Users && strings.HasPrefix(e.ID, ArrivalTopic+":") {
			return 0
		}
		return 1
	}
	return rank(a) - rank(b)
}

// LostArrivalOf returns the arrival of the case that e concerns, if this store has lost the case under that id.
func LostArrivalOf(tx domain.Tx, e Effect) (a Arrival, isLost bool, err error) {
	id, isOfCase := e.Case()
	if !isOfCase {
		return a, false, nil
	}
	isLost, err = lostArrivalRow.Of(id).Get(tx, &a)
	return a, isLost, err
}

// A Deferred is a revocation that waits for the file of its case. Its Effect names the id that the case had.
type Deferred struct {
	Effect
	Arrival
}

// In returns the effect for the case under its new id.
func (d Deferred) In(id domain.CaseID) Effect {
	e := d.Effect
	if topic, _, row, ok := e.topicRow(); ok {
		e.ID = CaseSubject(topic, id, row).ID
		return e
	}
	if e.ID == e.Owner {
		e.ID = string(id)
	}
	e.Owner = string(id)
	return e
}

// Defer stores d in place of what waits for its subject. If d says nothing, the subject waits no longer.
func Defer(tx domain.Tx, d Deferred) error {
	all, err := DeferredFor(tx, d.Handle)
	if err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(other Deferred) bool { return other.Subject() == d.Subject() })
	if d.Says != "" {
		all = append(all, d)
	}
	if len(all) == 0 {
		return deferredRow.Of(d.Handle).Delete(tx)
	}
	return deferredRow.Of(d.Handle).Put(tx, all)
}

// DeferredFor returns what waits for the case with a handle.
func DeferredFor(tx domain.Tx, handle string) ([]Deferred, error) {
	return deferredRow.Of(handle).Value(tx)
}

// AllDeferred returns what waits for any case.
func AllDeferred(tx domain.Tx) ([]Deferred, error) {
	lists, err := deferredRow.Family(tx)
	return slices.Concat(lists...), err
}

// ReturnedCase returns the case of an arrival, if its file is here again.
func (a Arrival) ReturnedCase(tx domain.Tx) (c domain.Case, isHere bool, _ error) {
	id, err := domain.HandlesTable.Row(tx, domain.NodeOwner, a.Handle)
	if id == "" {
		return c, false, err
	}
	isHere, err = domain.CasesTable.Get(tx, id, id, &c)
	return c, isHere, err
}
