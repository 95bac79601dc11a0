package domain

import "strings"

// clustersOfCategories translates the first cluster that the list of categories names into those in force since 2022.
// The others are all vulnerable groups.
var clustersOfCategories = map[string]string{"anak": "anak", "lansia": "lansia", "disabilitas": "disabilitas", "bencana": "kbk"}

// EffectiveCluster is the cluster in which c is counted and listed: the one that was entered, else that of its
// main category, else "". It is never stored, so it follows a corrected category.
func (c Case) EffectiveCluster() string {
	if c.Cluster != "" || len(c.PPKS) == 0 {
		return c.Cluster
	}
	category, known := CategoryOf(c.PPKS[0])
	if !known {
		return ""
	}
	first, _, _ := strings.Cut(category.Cluster, " ")
	if code, listed := clustersOfCategories[first]; listed {
		return code
	}
	return "rentan"
}
