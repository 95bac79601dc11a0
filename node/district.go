package node

import (
	"serasi/node/directory"
	"serasi/node/district"
	"serasi/node/folder"
)

// openDistrict builds the register of what partners send, and shows our LKS to all balai.
func (n *Node) openDistrict() (err error) {
	n.directory.AddSource(n.listInstitutions)
	f := n.folder
	n.district, err = district.Open(district.Config{
		Self:     f.ID.Balai(),
		Guard:    f.Guard(),
		Accounts: n.accounts,
		Cases:    n.cases,
		Partners: n.partners,
		Shred:    f.DB.Shred,
		Clock:    f.Clock,
		Zone:     f.Zone,
		NewID:    folder.NewID,
	})
	return inRoom("district", err)
}

// listInstitutions leaves out contact persons: they are known to this balai only.
func (n *Node) listInstitutions(r *directory.Registers) error {
	list, err := n.partners.Institutions()
	for _, p := range list {
		r.Institutions = append(r.Institutions, directory.Institution{
			Name:       p.Name,
			Region:     p.Region,
			Services:   p.Services,
			Grade:      p.Grade,
			GradeUntil: p.GradeUntil,
			Total:      p.Places.Total,
			Free:       p.Places.Free,
			Counted:    p.Places.Day,
		})
	}
	return err
}
