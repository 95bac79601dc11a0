package caseload

import (
	"serasi/node/domain"
)

// Hide makes a case need every grant, because another balai knows that its person has gone into hiding.
// One that was handed over stays so until it comes back, and any other until the head decides. A
// second call changes nothing.
func (cs *Cases) Hide(tx domain.Tx, id domain.CaseID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil || f.c.Hidden {
		return err
	}
	if f.c.Hidden = true; f.c.State != domain.HandedOver {
		f.c.Confidentiality, f.c.Hidden = f.c.Groups(), false
	}
	if err := f.Save(false); err != nil {
		return err
	}
	return cs.record(tx, domain.Actor{Via: "node"}, domain.GrantSecrecy, ofSecrecy, f.c)
}

// AskLeadToCall gives the lead a task to tell a balai that its node could not be told to hide a case.
func (cs *Cases) AskLeadToCall(tx domain.Tx, id domain.CaseID, balai domain.BalaiCode) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil || f.c.State == domain.HandedOver { // whoever has the case tells that balai too
		return err
	}
	what := "Telepon " + string(balai) + ": minta agar tidak memberi tahu siapa pun ke mana orang ini pindah"
	if err := f.withdrawals().AddTask(what); err != nil {
		return err
	}
	return f.Save(true)
}
