package bench

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
)

func (a Commands) benchPublic() *cobra.Command {
	var in string
	var people int
	var span time.Duration
	cmd := &cobra.Command{
		Use:   "public",
		Short: a.T("halaman publik saat ramai, sementara petugas bekerja", "the public pages in a rush, while caseworkers work"),
	}
	cmd.Flags().IntVar(&people, "people", 200, a.T("orang sekaligus", "people at once"))
	cmd.Flags().DurationVar(&span, "for", 5*time.Second, a.T("lama tiap angka", "how long each figure is measured"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		if err := exit.CheckRange("--people", people, 1, 700); err != nil {
			return nil, err
		}
		return a.withFleet(ctx, in, 1, "lan", func(f *Fleet) ([]finding, error) { return f.publicFigures(ctx, people, span) })
	})
}

// A Browser is a browser with its own connection, cookies and, as a proxy would say, address.
type Browser struct {
	*http.Client
	base string
	n    int
}

func NewBrowsers(base string, count int) (all []Browser) {
	for n := range count {
		jar, _ := cookiejar.New(nil) // it has no options to refuse
		all = append(all, Browser{&http.Client{Jar: jar, Timeout: time.Minute, Transport: &http.Transport{}}, base, n})
	}
	return all
}

// Open gets a page, or posts a form, and fails unless the answer holds want.
func (v Browser) Open(ctx context.Context, path string, form url.Values, want string) error {
	method := format.Either(form == nil, http.MethodGet, http.MethodPost)
	req, err := http.NewRequestWithContext(ctx, method, v.base+path, strings.NewReader(form.Encode()))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Header.Set("X-Forwarded-For", fmt.Sprintf("198.18.%d.%d", v.n/250, v.n%250))
	resp, err := v.Do(req)
	if err != nil {
		return err
	}
	page, err := io.ReadAll(resp.Body)
	if resp.StatusCode != http.StatusOK || !strings.Contains(string(page), want) {
		err = fmt.Errorf("%s: not the expected page (%s)", path, resp.Status)
	}
	return cmp.Or(err, resp.Body.Close())
}

// timeVisitors has each visitor repeat a step until span is over, and returns the milliseconds of every step.
func timeVisitors(ctx context.Context, all []Browser, span, rest time.Duration, step func(Browser) error) (ms []float64, _ error) {
	var mu sync.Mutex
	began := time.Now()
	err := poll.InParallel(all, func(v Browser) error {
		for wait := min(rest, span) * time.Duration(v.n) / time.Duration(len(all)); poll.Pause(ctx, wait) == nil; wait = rest {
			at := time.Now()
			err := step(v)
			mu.Lock()
			ms = append(ms, time.Since(at).Seconds()*1000)
			mu.Unlock()
			if err != nil || time.Since(began)+rest >= span {
				return err
			}
		}
		return ctx.Err()
	})
	return ms, err
}

func (f *Fleet) publicFigures(ctx context.Context, people int, span time.Duration) ([]finding, error) {
	n := f.State.Nodes[0]
	f.Env = []string{"SERASI_PUBLIC_PROXY=127.0.0.1"}
	if err := f.CreateAllAccounts(ctx, n); err != nil {
		return nil, err
	}
	if err := f.StopAll(); err != nil {
		return nil, err
	}
	if err := f.Start(ctx, n); err != nil {
		return nil, err
	}
	if err := f.OpenPublicPorts(ctx); err != nil {
		return nil, err
	}
	staff, public := NewBrowsers("http://"+n.People, 4), NewBrowsers(n.Public, people)
	for _, v := range staff {
		if err := v.Open(ctx, "/masuk", url.Values{"login": {"peksos"}, "password": {f.State.Password}}, "/akun"); err != nil {
			return nil, err
		}
	}
	work := func() ([]float64, error) {
		return timeVisitors(ctx, staff, span, 100*time.Millisecond, func(v Browser) error {
			opened, err := f.Session(n.Code, demo.Worker).OpenCase(ctx, client.IntakeInput{Urgency: "normal", Basis: "vital interest"})
			if err != nil {
				return err
			}
			return v.Open(ctx, "/kasus/"+opened.Case.ID, nil, opened.Case.Number)
		})
	}
	const workNote, onStatusPage = "4 at once, each opens a case and reads its page", `value="tambah"`
	alone, err1 := work()
	asked, err2 := timeVisitors(ctx, public, 0, 0, func(v Browser) error {
		form := url.Values{"need": {"Ayah tinggal sendiri dan sering jatuh."}}
		if err := v.Open(ctx, "/minta", nil, `name="need"`); err != nil {
			return err
		}
		return v.Open(ctx, "/minta", form, onStatusPage)
	})
	if err := cmp.Or(err1, err2); err != nil {
		return nil, err
	}
	note := fmt.Sprintf("%d people at once, without TLS", people)
	all := append(percentiles("caseworker alone", "ms", workNote, alone), percentiles("form, request and code", "ms", note, asked)...)
	for _, rest := range []time.Duration{time.Second, 0} {
		var beside []float64
		var working sync.WaitGroup
		began := time.Now()
		working.Go(func() { beside, err1 = work() })
		pages, err2 := timeVisitors(ctx, public, span, rest, func(v Browser) error { return v.Open(ctx, "/status", nil, onStatusPage) })
		if working.Wait(); cmp.Or(err1, err2) != nil {
			return nil, cmp.Or(err1, err2)
		}
		pace := format.Either(rest > 0, "a page a second each: ", "without a pause: ")
		rate := finding{pace + "pages", float64(len(pages)) / time.Since(began).Seconds(), "1/s", note}
		all = slices.Concat(all, []finding{rate},
			percentiles(pace+"status page", "ms", note, pages), percentiles(pace+"caseworker", "ms", workNote, beside))
	}
	memory, err := resident(f.Processes[n.Code])
	return append(all, finding{"memory of the node", float64(memory.own) / 1e6, "MB", ""}), err
}
