package caseload

import (
	"errors"

	"serasi/node/casework"
)

// Hide makes a case that was handed over need every grant, because its person has gone into hiding
// at another balai. It stays so until the case comes back. A second call changes nothing.
func (cs *Cases) Hide(tx casework.Tx, id casework.CaseID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil || f.c.Hidden {
		return err
	}
	f.c.Hidden = true
	return errors.Join(f.save(false), cs.record(tx, casework.Actor{Via: "node"}, casework.GrantSecrecy, ofSecrecy, f.c))
}

// AskLeadToCall gives the lead a task to tell a balai that its node could not be told to hide a case.
func (cs *Cases) AskLeadToCall(tx casework.Tx, id casework.CaseID, balai casework.BalaiCode) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil || f.c.State == casework.HandedOver { // whoever has the case tells that balai too
		return err
	}
	return errors.Join(f.addWithdrawalTask("Telepon "+string(balai)+": minta agar tidak memberi tahu siapa pun ke mana orang ini pindah"), f.save(true))
}
