package batch

import (
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// State says how far a batch is. It is stored.
type State string

// The states, in their order. Undoing can also follow Running.
const (
	Previewed State = "preview"
	Running   State = "running"
	Finished  State = "finished"
	Undoing   State = "undoing"
	Undone    State = "undone"
)

// Busy reports whether the node is working on the batch.
func (s State) Busy() bool { return s == Running || s == Undoing }

// Outcome says what became of one case. It is stored.
type Outcome string

// The outcomes.
const (
	Ready     Outcome = "ready"
	LeftOut   Outcome = "left-out"
	Done      Outcome = "done"
	TakenBack Outcome = "taken-back"
	Kept      Outcome = "kept" // it could not be taken back
)

// A header is the stored batch without its cases.
type header struct {
	ID       string        `json:"id"`
	Action   string        `json:"action"`
	State    State         `json:"state"`
	Created  time.Time     `json:"created"`
	Selected int           `json:"selected"`
	User     domain.UserID `json:"user"`
	Via      string        `json:"via,omitempty"`
	Token    string        `json:"token,omitempty"` // its id: revoking the token stops the batch
	// Input is dropped when the run ends, so that the typed text is then only in the cases.
	Input *BatchInput `json:"input,omitempty"`
	// Checked has the audiences that were asked to check the undo: see askForOneCheck.
	Checked []string `json:"checked,omitempty"`
}

var batchesTable = stored.Table[header]{Name: table.Batches}

var errNoBatch = domain.NotFound.Because("there is no such batch; select the cases again")

func headerKey(user domain.UserID, id string) string { return string(user) + "/" + id }

func loadHeader(tx domain.Tx, user domain.UserID, id string) (header, error) {
	if !domain.IsID(id) {
		return header{}, errNoBatch
	}
	return batchesTable.Need(tx, domain.NodeOwner, headerKey(user, id), errNoBatch)
}

func (h header) save(tx domain.Tx) error {
	return batchesTable.Put(tx, domain.NodeOwner, headerKey(h.User, h.ID), h)
}

func (h header) items(tx domain.Tx) ([]item, error) {
	return batchItemsTable.WithPrefix(tx, domain.NodeOwner, h.ID+"/")
}

func (h header) delete(tx domain.Tx) error {
	items, err := h.items(tx)
	if err != nil {
		return err
	}
	for _, it := range items {
		if err := tx.Delete(table.BatchItems, domain.NodeOwner, it.key()); err != nil {
			return err
		}
	}
	return tx.Delete(table.Batches, domain.NodeOwner, headerKey(h.User, h.ID))
}

// endRun leaves out the cases that were not reached, and saves the batch in the next state.
func (h header) endRun(tx domain.Tx, next State) error {
	items, err := h.items(tx)
	if err != nil {
		return err
	}
	for _, it := range items {
		if it.Outcome == Ready {
			it.refuse(domain.Conflict.Because("the batch was stopped before this case"))
			if err := it.save(tx); err != nil {
				return err
			}
		}
	}
	h.State, h.Input = next, nil
	return h.save(tx)
}

// An item is one case of a batch.
type item struct {
	Batch    string        `json:"batch"`
	Position int           `json:"position"`
	Case     domain.CaseID `json:"case"`
	Outcome  Outcome       `json:"outcome"`
	Reasons  []string      `json:"reasons,omitempty"` // error texts, which never name a person
	Version  uint64        `json:"version"`           // of the case: at the preview, then after the action
	Entry    string        `json:"entry,omitempty"`   // the row that the action added
	Before   assignment    `json:"before,omitzero"`
	After    assignment    `json:"after,omitzero"`

	GotBefore bool `json:"gotBefore,omitempty"` // at the preview, the person already had the item
}

var batchItemsTable = stored.Table[item]{Name: table.BatchItems}

type assignment struct {
	Lead domain.UserID `json:"lead,omitempty"`
	Unit string        `json:"unit,omitempty"`
}

func (it item) key() string { return fmt.Sprintf("%s/%05d", it.Batch, it.Position) }

func (it item) save(tx domain.Tx) error {
	return batchItemsTable.Put(tx, domain.NodeOwner, it.key(), it)
}

// refuse records why the action, or its undo, is not applied to the case.
func (it *item) refuse(why error) {
	if it.Outcome == Done {
		it.Outcome = Kept
	} else {
		it.Outcome = LeftOut
	}
	for _, fault := range domain.FieldErrors(why) {
		it.Reasons = append(it.Reasons, fault.Words)
	}
	if len(it.Reasons) == 0 {
		_, text := domain.Explain(why)
		it.Reasons = []string{text}
	}
}

// isRefusal reports whether err is a decision about the case, and not a failure of the node.
func isRefusal(err error) bool {
	kind, _ := domain.Explain(err)
	return kind != domain.Internal && kind != domain.Unavailable
}
