package node

import (
	"serasi/node/casework/forms"
	"serasi/node/folder"
	"serasi/node/programme"
)

func (n *Node) openProposals() (err error) {
	n.proposals, err = programme.New(programme.Config{
		Guard:   n.folder.Guard(),
		Cases:   n.cases,
		Letters: n.letters,
		Balai:   n.folder.ID.Balai(),
		Clock:   n.folder.Clock,
		Zone:    n.folder.Zone,
		NewID:   folder.NewID,
	})
	return inRoom("programmes", err)
}

// ProposalState returns what people call the state of a proposal, in the language id or en.
func ProposalState(state, lang string) string { return programme.StateName(state, Language(lang)) }

// ReadForm reads the JSON of a balai's own form. Its error names the line of a mistake.
func ReadForm(raw []byte) (forms.Form, error) { return forms.Read(raw) }
