package hsds

// A list gives each of its objects that a query wants, in the shape that the query asks for.
type list func(c *catalogue, q query, yield func(id string, object any))

func allTaxonomies(_ *catalogue, q query, yield func(string, any)) {
	for _, t := range taxonomies {
		if q.finds(t.Name, t.Description) {
			yield(t.ID, t)
		}
	}
}

func taxonomyTerms(c *catalogue, q query, yield func(string, any)) {
	for _, t := range c.terms {
		if q.wantsTerm(t) {
			yield(t.ID, t)
		}
	}
}

func organizations(c *catalogue, q query, yield func(string, any)) {
	for _, o := range c.organizations {
		if !q.fits(&o, o.Attributes) {
			continue
		}
		switch whole := o.Services; {
		case q.fullService:
		case q.full:
			o.Services = nil
			for _, s := range whole {
				o.Services = append(o.Services, s.direct())
			}
		default:
			o = o.direct()
		}
		yield(o.ID, o)
	}
}

func services(c *catalogue, q query, yield func(string, any)) {
	for _, o := range c.organizations {
		owner := o.direct()
		if q.full {
			owner, owner.Services = o, nil
		}
		for _, s := range o.Services {
			if !q.wantsService(&o, s) {
				continue
			}
			if !q.full {
				s = s.direct()
			}
			if s.Organization = &owner; q.minimal { // the schema asks for name and status here too
				s = service{ID: s.ID, Name: s.Name, Status: s.Status, LastModified: s.LastModified}
			}
			yield(s.ID, s)
		}
	}
}

func servicesAtLocations(c *catalogue, q query, yield func(string, any)) {
	for _, o := range c.organizations {
		for _, s := range o.Services {
			at := s.AtLocations[0]
			if !q.wantsService(&o, s) || q.postcode != "" && q.postcode != at.Location.postcode {
				continue
			}
			if s.AtLocations = nil; !q.full {
				s, at.Location = s.direct(), new(at.Location.direct())
			}
			s.Organization, at.Service = new(o.direct()), &s
			yield(at.ID, at)
		}
	}
}
