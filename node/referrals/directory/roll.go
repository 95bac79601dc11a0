package directory

import (
	"cmp"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// Roll returns the balai on the ministry's list and the members. It is for the node's own work, and
// shows nobody anything by itself.
func (d *Directory) Roll() ([]Candidate, error) { return d.candidates() }

// candidates returns the members and the listed units that are no member, in the order of the ministry's list.
func (d *Directory) candidates() ([]Candidate, error) {
	kept, err := d.storedEntries()
	if err != nil {
		return nil, err
	}
	own, err := d.ownProfile()
	if err != nil {
		return nil, err
	}
	said, _ := d.profileOf(kept, own.Code)
	own.Began = said.Began
	members := d.cfg.Members()
	var all []Candidate
	if isMember := slices.Contains(members, own.Code); isMember || own.Sentra != 0 {
		all = append(all, candidateOf(own.published(), isMember))
	}
	for _, code := range members {
		if code == own.Code {
			continue
		}
		p, _ := d.profileOf(kept, code)
		p.Code = code
		all = append(all, candidateOf(p.withSentra(), true))
	}
	plates := map[domain.BalaiCode]Nameplate{}
	for _, c := range all {
		plates[c.Profile.Code] = c.Profile.Nameplate()
	}
	d.markNamesakes(plates, members)
	for i, c := range all {
		all[i].Profile.Name = plates[c.Profile.Code].Name
		all[i].Outage = d.Outage(c.Profile.Code)
	}
	for _, s := range sentras() {
		if !slices.ContainsFunc(all, func(c Candidate) bool { return c.Profile.Sentra == s.No }) {
			all = append(all, candidateOf(Profile{Name: s.Name, Sentra: s.No, Region: s.Region}, false))
		}
	}
	position := func(c Candidate) int { return cmp.Or(c.Profile.Sentra, len(sentras())+1) }
	slices.SortFunc(all, func(a, b Candidate) int {
		return cmp.Or(cmp.Compare(position(a), position(b)), cmp.Compare(a.Profile.Code, b.Profile.Code))
	})
	return all, nil
}

func candidateOf(p Profile, isMember bool) Candidate {
	listed := sentraNumbered(p.Sentra)
	p.Zone = cmp.Or(p.Zone, listed.Zone)
	c := Candidate{
		Profile: p, Location: p.location(), Region: cmp.Or(listed.Region, p.Region),
		Connected: isMember, Described: p.describesServices(),
	}
	if listed.No != 0 {
		c.Former = unitsOf(listed.No)
	}
	return c
}

// ListedName returns what the ministry's list calls the balai, or "" if it is not listed.
func (p Profile) ListedName() string { return sentraNumbered(p.withSentra().Sentra).Name }

// Outage says why a referral to a balai would not be delivered now, so that staff can be told before they send it.
func (d *Directory) Outage(code domain.BalaiCode) referral.Outage {
	if d.cfg.Outage == nil {
		return referral.Outage{}
	}
	return d.cfg.Outage(code)
}
