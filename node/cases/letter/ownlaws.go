package letter

import (
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// OwnListsRow is the row of table.Settings with the programmes and laws that a balai added. The name is stored.
var OwnListsRow = stored.Setting[OwnLists]{ID: "own lists"}

// An OwnLaw is a rule that a balai added. With the code of a built-in rule it takes that rule's place.
type OwnLaw struct {
	Code       string     `json:"code" doc:"As it is cited: Perda 9/2020"`
	Title      string     `json:"title"`
	From       domain.Day `json:"from"`
	Until      domain.Day `json:"until,omitempty"`
	ReplacedBy string     `json:"replacedBy,omitempty"`
	Cited      bool       `json:"cited,omitempty" doc:"Referrals and proposals name it as their ground"`
}

// Check returns what is wrong with l.
func (l OwnLaw) Check() []domain.FieldError {
	var f domain.Checker
	f.Need("code", l.Code, 80)
	f.Need("title", l.Title, domain.MaxValue)
	f.NeedDay("from", l.From)
	f.Day("until", l.Until)
	f.InOrder("until", l.From, l.Until)
	f.Text("replacedBy", l.ReplacedBy, 80)
	return f
}

// Laws returns the built-in rules, the published ones and those of this balai. Anybody may read them.
func (svc *Service) Laws() ([]Law, error) {
	return stored.In(svc.cfg.ViewImpersonal, lawsOfBalai)
}

func lawsOfBalai(tx domain.Tx) ([]Law, error) {
	var own OwnLists
	if _, err := OwnListsRow.Get(tx, &own); err != nil {
		return nil, err
	}
	all, err := nationalLaws(tx)
	for _, o := range own.Laws {
		law := Law{Code: o.Code, Title: o.Title, From: string(o.From), Until: string(o.Until), ReplacedBy: o.ReplacedBy}
		if o.Cited {
			law.Use = []string{"referral"}
		}
		all = withLaw(all, law)
	}
	return all, err
}

// citedLaws are the rules that a referral rests on today. They are the same for everybody: one that
// holds only for some would tell what the letter must not.
func (svc *Service) citedLaws(tx domain.Tx) (string, error) {
	all, err := lawsOfBalai(tx)
	var codes []string
	for _, l := range LawsFor(all, "referral", svc.today()) {
		codes = append(codes, l.Code)
	}
	return strings.Join(codes, "; "), err
}

// OwnLists are what a balai adds to the built-in lists. Records keep the name of a programme that is removed.
type OwnLists struct {
	Programmes []string `json:"programmes,omitempty"`
	Laws       []OwnLaw `json:"laws,omitempty"`
	Version    uint64   `json:"version,omitempty" doc:"Set by the node"`
}
