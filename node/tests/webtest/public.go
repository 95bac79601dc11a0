package webtest

import (
	"context"
	"html"
	"net/http/httptest"
	"regexp"
	"testing"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
)

func (w *World) newDistrict() *partnerintake.StaffService {
	accounts, err := access.New(access.Config{Store: w.Store, Clock: w.Clock, Cost: access.Cost{Time: 1, Memory: 8, Threads: 1}})
	w.OK(err)
	register, err := partnerintake.Open(partnerintake.Config{
		Blobs:    w.Blobs,
		Base:     w.Base,
		Accounts: accounts,
		Cases:    w.Cases,
		Partners: w.Partners,
	})
	w.OK(err)
	return register
}

const AgentPassword = "sebelas ikan di kolam"

// TwoPorts returns a supervisor at the staff's port, and a stranger at the public one.
func TwoPorts(t *testing.T) (staff, public *World) {
	var cfg *Config
	staff = NewStrict(t, Supervisor, func(c *Config) { cfg = c })
	site, err := cfg.Site()
	staff.OK(err)
	public = &World{Services: staff.Services, Server: httptest.NewServer(site.PublicHandler())}
	t.Cleanup(public.Server.Close)
	public.NewBrowser()
	for _, name := range []string{"LKS Kasih", "LKS Lain"} {
		_, err := staff.Partners.Add(t.Context(), Head, partner.Details{Name: name, Kind: "lks"})
		staff.OK(err)
	}
	return staff, public
}

// NewAgent makes an account on the staff's pages, and returns the browser in which its owner has set it up.
func NewAgent(staff, public *World, code, login string, role partnerintake.Role) *World {
	staff.T.Helper()
	given := staff.Post("/mitra/"+code+"/akun", "login", login, "name", login, "role", string(role))
	agent := *public
	agent.NewBrowser()
	link := regexp.MustCompile(`/meja/awal#[\w-]+`).FindString(given.HTML)
	agent.See(agent.Post("/meja/awal", "link", link, "password", AgentPassword, "again", AgentPassword), "Rujuk seseorang")
	return &agent
}

func WithHiddenFields(a Answer, pairs ...string) []string {
	for _, m := range regexp.MustCompile(`type="hidden" name="(.*?)" value="(.*?)"`).FindAllStringSubmatch(a.HTML, -1) {
		pairs = append(pairs, m[1], html.UnescapeString(m[2]))
	}
	return pairs
}

type fakePort struct{}

func (fakePort) Configured() bool  { return true }
func (fakePort) Listen(bool) error { return nil }
func (fakePort) URL() string       { return "https://balai.example" }

func (r *Services) newRequests() *publicrequest.Service {
	post, err := peerqueue.New(peerqueue.Config{
		Self:    "SRK",
		Store:   r.Store,
		Members: func() []domain.BalaiCode { return []domain.BalaiCode{"BTR"} },
		Send:    func(context.Context, domain.BalaiCode, []byte) error { return nil },
		NewID:   r.NewID,
		Clock:   r.Clock,
	})
	r.OK(err)
	s, err := publicrequest.New(publicrequest.Config{
		Base:      r.Base,
		Port:      fakePort{},
		Cases:     r.Cases,
		Courier:   post,
		Directory: r.Directory.All,
	})
	r.OK(err)
	return s
}
