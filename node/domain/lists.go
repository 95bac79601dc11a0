package domain

import (
	"slices"
	"time"

	"serasi/node/domain/refdata"
)

// A Category is one of the 26 kinds of people in need of social welfare
// services (PPKS, Permensos 8/2012). Its limits only ever lead to a warning: a
// balai takes whoever stands at its door.
type Category struct {
	Code            string // "01" to "26"
	Name            Label
	AgeMin          int                  // whole years, -1 if there is no limit
	AgeMax          int                  // whole years, -1 if there is no limit
	Sex             string               // L or P if the category is for one sex only
	Unit            string               // person, family or community
	Disability      bool                 // the kind of disability must be given
	Confidentiality ConfidentialityGroup `json:"Secrecy"` // group such a case belongs to, or ""
	Rule            Label                // the rule in words, for the screen
	Cluster         string               // clusters of ATENSI it is served in, in words
}

// A Cluster is one of the groups ATENSI serves. The list changed in 2022, so a
// report asks for the list of its own period.
type Cluster struct {
	Code  string
	Name  Label
	From  string // first day it is valid, 2006-01-02
	Until string // last day it is valid, or ""
}

// A Term is a word of the work with its English translation, and what it means
// where that is not plain.
type Term struct {
	ID    string
	EN    string
	Sense Label
}

// Categories returns the 26 categories in the order of their codes.
func Categories() []Category { return slices.Clone(categories()) }

// CategoryOf returns the category with a code. An unknown code is no error of
// a person: a newer list may know it.
func CategoryOf(code string) (Category, bool) {
	all := categories()
	for i := range all {
		if all[i].Code == code {
			return all[i], true
		}
	}
	return Category{}, false
}

func (c Cluster) inForce(day string) bool { return c.From <= day && (c.Until == "" || day <= c.Until) }

// Clusters returns the clusters in force on the day of at.
func Clusters(at time.Time) []Cluster {
	day := at.Format(time.DateOnly)
	var out []Cluster
	for _, c := range clusters() {
		if c.inForce(day) {
			out = append(out, c)
		}
	}
	return out
}

// ClusterOf returns the cluster with a code, of whatever period.
func ClusterOf(code string) (Cluster, bool) {
	return First(clusters(), func(c Cluster) bool { return c.Code == code })
}

// Glossary returns the words of the work.
func Glossary() []Term { return slices.Clone(glossary()) }

// Listed returns the Known that asks the lists of this package, with the
// clusters in force on the day of at.
func Listed(at time.Time) Known {
	return func(list, code string) bool {
		switch list {
		case ListPPKS:
			_, ok := CategoryOf(code)
			return ok
		case ListCluster:
			day := at.Format(time.DateOnly)
			return slices.ContainsFunc(clusters(), func(c Cluster) bool { return c.Code == code && c.inForce(day) })
		default:
			return false
		}
	}
}

// First returns the first of all that fits.
func First[T any](all []T, fits func(T) bool) (T, bool) {
	if i := slices.IndexFunc(all, fits); i >= 0 {
		return all[i], true
	}
	var none T
	return none, false
}

// The lists are read once, on first use, and never change afterwards.
var (
	categories = refdata.Of("ppks_26", func(r refdata.Row) Category {
		return Category{
			Code:            r["code"],
			Name:            labelOf(r, "name", "en"),
			AgeMin:          r.Number("age_min", -1),
			AgeMax:          r.Number("age_max", -1),
			Sex:             r["sex"],
			Unit:            r["unit"],
			Disability:      r["disability_kind_required"] == "yes",
			Confidentiality: ConfidentialityGroup(r["secrecy_group"]),
			Rule:            labelOf(r, "rule_text", "rule_en"),
			Cluster:         r["atensi_cluster"],
		}
	})
	clusters = refdata.Of("clusters", func(r refdata.Row) Cluster {
		return Cluster{Code: r["code"], Name: labelOf(r, "name", "en"), From: r["valid_from"], Until: r["valid_until"]}
	})
	glossary = refdata.Of("glossary", func(r refdata.Row) Term {
		return Term{ID: r["id"], EN: r["en"], Sense: Label{ID: r["sense_id"], EN: r["sense_en"]}}
	})
)

func labelOf(r refdata.Row, id, en string) Label { return Label{ID: r[id], EN: r[en]} }
