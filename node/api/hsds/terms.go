package hsds

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/referrals/directory"
)

func newTaxonomy(key, name, description string) taxonomy {
	return taxonomy{ID: idOf("taxonomy", key), Name: name, Description: description}
}

var (
	clusters     = newTaxonomy("cluster", "Klaster", "Kelompok orang yang dilayani balai")
	components   = newTaxonomy("component", "Komponen ATENSI", "Jenis layanan dalam Asistensi Rehabilitasi Sosial")
	capabilities = newTaxonomy("capability", "Kemampuan", "Keahlian, alat bantu, dan pelatihan yang ada di balai")
	sexes        = newTaxonomy("sex", "Jenis kelamin", "Untuk siapa sebuah asrama")

	taxonomies = []taxonomy{clusters, components, capabilities, sexes}
)

// terms gathers the terms that are in use. A balai may name capabilities of its own.
type terms struct {
	name func(list, code string) string
	byID map[string]term
}

// standardTerms has the terms that all balai share, whether or not one uses them.
func standardTerms(name func(list, code string) string, now time.Time) terms {
	t := terms{name, map[string]term{}}
	for _, c := range domain.Clusters(now) {
		t.cluster(c.Code)
	}
	for _, code := range care.Components {
		t.component(code)
	}
	for _, code := range directory.StandardCapabilities() {
		t.capability(code)
	}
	t.sex("L")
	t.sex("P")
	return t
}

func (t terms) add(of taxonomy, code, name, parent string) term {
	name = strings.ReplaceAll(name, "_", " ")
	one := term{
		ID: idOf(of.ID, code), Code: code, Name: name, Description: of.Name + ": " + name,
		ParentID: parent, TaxonomyID: of.ID, Language: "id",
	}
	t.byID[one.ID] = one
	return one
}

func (t terms) cluster(code string) term {
	c, _ := domain.ClusterOf(code)
	return t.add(clusters, code, cmp.Or(c.Name.ID, code), "")
}

func (t terms) component(code string) term {
	return t.add(components, code, t.name("care.component", code), "")
}

func (t terms) sex(code string) term { return t.add(sexes, code, t.name("sex", code), "") }

func (t terms) capability(code string) term {
	for _, family := range []struct{ prefix, name, list string }{
		{directory.MakesDevice, "Alat bantu", "workshop.device"},
		{directory.TeachesTrade, "Pelatihan vokasional", "course.trade"},
	} {
		if kind, ok := strings.CutPrefix(code, family.prefix); ok {
			parent := t.add(capabilities, family.prefix, family.name, "")
			if kind == "" {
				return parent
			}
			return t.add(capabilities, code, t.name(family.list, kind), parent.ID)
		}
	}
	return t.add(capabilities, code, t.name("capability.name", code), "")
}

// sorted puts a parent before its children.
func (t terms) sorted() (all []term) {
	for _, of := range taxonomies {
		from := len(all)
		for _, one := range t.byID {
			if one.TaxonomyID == of.ID {
				all = append(all, one)
			}
		}
		slices.SortFunc(all[from:], func(a, b term) int { return cmp.Compare(a.Code, b.Code) })
	}
	return all
}

func each(codes []string, termOf func(string) term) (list []term) {
	for _, code := range codes {
		list = append(list, termOf(code))
	}
	return list
}

func namesOf(list []term) string {
	var names []string
	for _, one := range list {
		names = append(names, one.Name)
	}
	return strings.Join(names, ", ")
}

func attributesOf(owner string, list []term) (all []attribute) {
	for _, one := range list {
		all = append(all, attribute{ID: idOf(owner, one.ID), Term: one})
	}
	return all
}
