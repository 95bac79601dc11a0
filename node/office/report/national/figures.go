package national

import (
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/report"
)

// A Count is a number, or the least that it is. One that is Least and 0 is hidden.
type Count struct {
	N     int  `json:"n"`
	Least bool `json:"least,omitempty" doc:"The true number is n or more: something is hidden, or was not counted"`
}

// Hidden reports whether nothing is known of c.
func (c Count) Hidden() bool { return c.Least && c.N == 0 }

// Figures are counts by their code, as they may leave a balai. What it does not count is absent.
type Figures map[string]Count

// counts are the true numbers by the same codes. They stay at the node.
type counts map[string]int

// The codes of figures. They travel and are stored: add, never rename.
const (
	Opening = "open"
	In      = "in"
	Out     = "out"
	Closing = "close"
	Beds    = "beds"
	Free    = "free"
	Waiting = "got.waiting"
	Devices = "devices.queued"
	Moved   = "moved"

	NoCluster = clusterPrefix + report.OtherGroup

	clusterPrefix = "cluster."
	routePrefix   = "to." // and the id of a balai
)

// Services are the codes of the seven components of ATENSI.
var Services = []string{"k1", "k2", "k3", "k4", "k5", "k6", "k7"}

// A Column is one figure, with what it means.
type Column struct {
	Code  string `json:"code"`
	Name  string `json:"name"`
	Means string `json:"means"`
}

// IsCluster reports whether the column is a part of the people at the end of the month.
func (c Column) IsCluster() bool { return strings.HasPrefix(c.Code, clusterPrefix) }

type described struct {
	code        string
	name, means domain.Label
}

func describe(code, name, nameEN, means, meansEN string) described {
	return described{code, domain.Label{ID: name, EN: nameEN}, domain.Label{ID: means, EN: meansEN}}
}

func service(code, name, nameEN string) described {
	return describe(code, name, nameEN,
		"Orang yang bulan itu mendapat layanan ini, sekali atau lebih. Satu orang bisa mendapat beberapa layanan.",
		"People who got this service in the month, once or more. One person may get several services.")
}

var flowColumns = []described{
	describe(Opening, "Awal", "Opening", "Penerima manfaat pada awal bulan.", "Beneficiaries at the start of the month."),
	describe(In, "Masuk", "In", "Yang masuk selama bulan itu, juga dari balai lain.", "Those who came in during the month, also from other balai."),
	describe(Out, "Keluar", "Out", "Yang keluar selama bulan itu, juga ke balai lain.", "Those who left during the month, also for other balai."),
	describe(Closing, "Akhir", "Closing", "Penerima manfaat pada akhir bulan: awal + masuk − keluar.", "Beneficiaries at the end of the month: opening + in − out."),
}

var otherColumns = []described{
	service("k1", "Kebutuhan hidup layak", "Basic needs"),
	service("k2", "Perawatan dan pengasuhan", "Social care and child care"),
	service("k3", "Dukungan keluarga", "Family support"),
	service("k4", "Terapi", "Therapy"),
	service("k5", "Pelatihan kerja", "Vocational training"),
	service("k6", "Bantuan sosial", "Social assistance"),
	service("k7", "Alat bantu dan akses", "Devices and access"),
	describe(Beds, "Tempat tidur", "Beds", "Tempat tidur yang dapat dipakai.", "Beds that can be used."),
	describe(Free, "Tempat kosong", "Free places", "Tempat tidur yang kosong pada malam terakhir bulan itu.", "Beds that were free in the last night of the month."),
	describe(Waiting, "Rujukan menunggu", "Referrals waiting",
		"Rujukan dari balai lain yang pada akhir bulan belum dijawab atau ada di daftar tunggu.",
		"Referrals from other balai that had no answer or were on the waiting list at the end of the month."),
	describe(Devices, "Alat bantu antre", "Devices awaited",
		"Alat bantu yang sudah diminta dan pada akhir bulan belum diserahkan.", "Assistive devices that were asked for and not delivered by the end of the month."),
	describe(Moved, "Pindah ke balai lain", "Moved to another balai",
		"Orang yang bulan itu diserahterimakan ke balai lain.", "People who were handed over to another balai in the month."),
}

// clusterColumns are the rows that add up to Closing in a month.
func clusterColumns(m report.Month) (list []described) {
	first, _ := m.Bounds(time.UTC)
	for _, c := range domain.Clusters(first) {
		if report.IsOpenCluster(c.Code) {
			list = append(list, describe(clusterPrefix+c.Code, c.Name.ID, c.Name.EN,
				"Penerima manfaat di klaster ini pada akhir bulan, tanpa kategori rahasia.",
				"Beneficiaries in this cluster at the end of the month, without the confidential categories."))
		}
	}
	return append(list,
		describe(clusterPrefix+report.SecretGroup, "Kategori rahasia", "Secret categories",
			"Semua kategori rahasia sebagai satu angka pada akhir bulan, dari klaster mana pun.",
			"All confidential categories as one number at the end of the month, from whichever cluster."),
		describe(NoCluster, "Tanpa klaster", "No cluster",
			"Penerima manfaat pada akhir bulan yang klasternya belum diisi atau tidak berlaku lagi.",
			"Beneficiaries at the end of the month whose cluster is not filled in or no longer in use."))
}

func columnsOf(m report.Month) []described {
	return slices.Concat(flowColumns, clusterColumns(m), otherColumns)
}

// Columns returns the figures of a month in the order of the tables.
func Columns(m report.Month, l domain.Language) (list []Column) {
	for _, d := range columnsOf(m) {
		list = append(list, Column{d.code, l.NameUnit(d.name.In(l)), l.NameUnit(d.means.In(l))})
	}
	return list
}

// Columns is the function of that name, for somebody who may read the country.
func (s *Service) Columns(ctx context.Context, by domain.Actor, m report.Month, l domain.Language) (list []Column, err error) {
	err = s.read(ctx, by, m, "columns", func(*domain.GuardedTx) error {
		list = Columns(m, l)
		return nil
	})
	return list, err
}

// withPrefix returns the codes of m that begin so, in order.
func withPrefix[V any](m map[string]V, prefix string) (codes []string) {
	for code := range m {
		if strings.HasPrefix(code, prefix) {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// countsOf names the totals of a report as figures.
func countsOf(m report.Month, t report.Totals) counts {
	c := counts{Moved: 0}
	for _, code := range slices.Concat([]string{Opening, In, Out, Closing, Waiting, Devices}, Services) {
		if n, known := t.Counts[code]; known {
			c[code] = n
		}
	}
	if taken, known := t.Counts["occupied"]; known && t.Counts[Beds] > 0 {
		c[Beds], c[Free] = t.Counts[Beds], max(0, t.Counts[Beds]-taken)
	}
	for _, d := range clusterColumns(m) {
		c[d.code] = 0
	}
	for group, n := range t.Clusters {
		if _, inUse := c[clusterPrefix+group]; !inUse {
			group = report.OtherGroup
		}
		c[clusterPrefix+group] += n
	}
	for to, n := range t.Moved {
		c[routePrefix+string(to)] = n
		c[Moved] += n
	}
	return c
}

// The ways in which a report does not add up. They travel.
const (
	FlawFlow     = "flow"     // opening + in − out is not closing
	FlawClusters = "clusters" // the clusters are not closing
	FlawPlaces   = "places"   // more places are free than there are
	FlawRoutes   = "routes"   // more went along the routes than moved
)

// flaw says how f does not add up, as far as can be seen through what is hidden.
func (f Figures) flaw() string {
	sum := func(codes ...string) (total Count) {
		for _, code := range codes {
			c, known := f[code]
			total = Count{total.N + c.N, total.Least || c.Least || !known}
		}
		return total
	}
	exceeds := func(a, b Count) bool { return !b.Least && a.N > b.N }
	differ := func(a, b Count) bool { return exceeds(a, b) || exceeds(b, a) }
	clusters := withPrefix(f, clusterPrefix)
	switch {
	case differ(sum(Opening, In), sum(Out, Closing)):
		return FlawFlow
	case len(clusters) > 0 && differ(sum(clusters...), sum(Closing)):
		return FlawClusters
	case exceeds(sum(Free), sum(Beds)):
		return FlawPlaces
	case exceeds(sum(withPrefix(f, routePrefix)...), sum(Moved)):
		return FlawRoutes
	}
	return ""
}

func (c counts) flaw() string {
	f := Figures{}
	for code, n := range c {
		f[code] = Count{N: n}
	}
	return f.flaw()
}
