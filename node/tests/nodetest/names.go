package nodetest

import (
	"cmp"
	"regexp"
	"strings"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/node/server/datadir"
)

// defaultCodes are the balai of a test that names none. None of them is in the demo.
var defaultCodes = []string{"TMG", "KPG", "PLU"}

// Unnamed is the code of a balai that starts without a name, as after serasi init or join.
const Unnamed = "ANON"

// listedNames say which of the ministry's units a code stands for in tests.
var listedNames = map[string]string{
	"TMG": "Sentra Terpadu Kartini",
	"KPG": "Sentra Efata",
	"PLU": "Sentra Nipotowe",
	"SRK": "Sentra Terpadu Prof. Dr. Soeharso",
	"MGL": "Sentra Antasena",
	"GWA": "Sentra Gau Mabaji",
	"BTR": "Sentra Satria",
	"BKS": "Sentra Terpadu Pangudi Luhur",
}

// provinceInCode lets a test say where a balai is: P73A lies in province 73.
var provinceInCode = regexp.MustCompile(`^P(\d\d)[A-Z]$`)

// Name is the name with which the balai starts. It is invented for a code that stands for no listed unit.
func (b *Balai) Name() string {
	if b.Code == Unnamed {
		return b.Code
	}
	return cmp.Or(listedNames[b.Code], "Sentra Uji "+b.Code[:1]+strings.ToLower(b.Code[1:]))
}

// giveName names a new node before its first start, so that its profile is at version 0 and its audit trail empty.
func (b *Balai) giveName() {
	b.c.T.Helper()
	if b.Code == Unnamed {
		return
	}
	id := directory.BalaiIdentity{Name: b.Name()}
	if listedNames[b.Code] == "" {
		id.Region = "34.71"
	}
	if province := provinceInCode.FindStringSubmatch(b.Code); province != nil {
		id.Region = province[1] + ".01"
	}
	_, err := datadir.Use(b.config, func(f *datadir.Folder) (any, error) {
		return nil, f.CreateProfile(background, f.ID, &id)
	})
	b.require("name the balai", err)
}

// WaitForName waits until every running node calls a balai by this name.
func (c *Cluster) WaitForName(code, name string) {
	c.T.Helper()
	for _, b := range c.running() {
		c.WaitFor(b.Code+" to know the name of "+code, func() bool {
			node, release := b.node.hold()
			defer release()
			return node.BalaiName(domain.BalaiCode(code)) == name
		})
	}
}
