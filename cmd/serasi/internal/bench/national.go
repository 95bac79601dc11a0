package bench

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
)

func (a Commands) benchNational() *cobra.Command {
	var in string
	var balai, months, rounds int
	cmd := &cobra.Command{
		Use:   "national",
		Short: a.T("halaman nasional, dan byte yang dibutuhkan satu bulan", "the page of the whole country, and the bytes that a month takes"),
	}
	cmd.Flags().IntVar(&balai, "balai", 41, a.T("banyaknya balai yang melapor", "how many balai report"))
	cmd.Flags().IntVar(&months, "months", 24, a.T("banyaknya bulan", "how many months"))
	cmd.Flags().IntVar(&rounds, "rounds", 100, a.T("berapa kali halamannya dibuka", "how often the page is opened"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		if err := cmp.Or(exit.CheckRange("--balai", balai, 2, 100), exit.CheckRange("--months", months, 1, 60), exit.CheckRange("--rounds", rounds, 1, 10_000)); err != nil {
			return nil, err
		}
		return a.withSeats(ctx, in, 2, 1, "lan", func(f *Fleet) ([]finding, error) { return f.country(ctx, balai, months, rounds) })
	})
}

// country lets one node enter all balai, and measures at the other, which has fetched them.
func (f *Fleet) country(ctx context.Context, balai, months, rounds int) ([]finding, error) {
	signer, reader := f.State.Nodes[0], f.State.Nodes[1]
	err := poll.InParallel(f.State.Nodes, func(n *demo.Node) error {
		return f.CreateAccounts(ctx, n, func(role string) bool { return role == demo.Head })
	})
	if err != nil {
		return nil, err
	}
	var names []string
	for i := range balai {
		names = append(names, fmt.Sprintf("Sentra Rekaan %d", i+1))
	}
	invented, month := demo.InventBalai(names), ""
	enter := func(tables ...client.BalaiTable) error {
		_, err := demo.RetryUnavailable(ctx, func() (client.Page[client.CountryBalai], error) {
			return f.As(signer.Code, demo.Head).EnterBalaiTables(ctx, month, client.EnterBalaiTablesInput{Tables: tables})
		})
		return err
	}
	var tables []client.BalaiTable
	for back := months; back > 0; back-- {
		month, tables = demo.MonthBefore(time.Now().In(format.WIB), back), nil
		for i, b := range invented {
			b.Region = []string{"12", "16", "31", "32", "33", "53", "63", "73", "82"}[i%9]
			tables = append(tables, b.NextMonth())
		}
		if err := enter(tables...); err != nil {
			return nil, err
		}
	}
	if err := f.waitForSameCountry(ctx); err != nil {
		return nil, err
	}
	page, err1 := f.timeCountryPage(ctx, reader, rounds)
	size, err2 := f.largestStatement(ctx, reader, month)
	if err := errors.Join(err1, err2); err != nil {
		return nil, err
	}
	tables[0].Figures["k1"]++
	line, err := f.bytesOfOneFetch(ctx, func() error { return enter(tables[0]) })
	return slices.Concat([]finding{page, size}, dayOnTheLine(line, balai)), err
}

func (f *Fleet) waitForSameCountry(ctx context.Context) error {
	return poll.Within(ctx, patience, "the same sums", func() (bool, error) {
		one, err1 := f.As(f.State.Nodes[0].Code, demo.Head).GetLatestCountry(ctx)
		other, err2 := f.As(f.State.Nodes[1].Code, demo.Head).GetLatestCountry(ctx)
		return one.Fingerprint == other.Fingerprint && slices.Equal(one.Months, other.Months), errors.Join(err1, err2)
	})
}

func (f *Fleet) timeCountryPage(ctx context.Context, at *demo.Node, rounds int) (finding, error) {
	jar, _ := cookiejar.New(nil) // never fails
	v := &benchVisitor{http: &http.Client{Jar: jar, Transport: demo.KeptConnections.Transport}, url: "http://" + at.People}
	err := v.visit(ctx, "/masuk", url.Values{"login": {"kepala"}, "password": {f.State.Password}})
	var ms []float64
	for err == nil && len(ms) < rounds {
		began := time.Now()
		err = v.visit(ctx, "/nasional", nil)
		ms = append(ms, time.Since(began).Seconds()*1000)
	}
	if err != nil {
		return finding{}, err
	}
	slices.Sort(ms)
	return finding{"the page, p50", ms[rounds/2], "ms", fmt.Sprintf("%d pages; p95 %.1f", rounds, ms[rounds*95/100])}, nil
}

func (f *Fleet) largestStatement(ctx context.Context, at *demo.Node, month string) (finding, error) {
	var file struct{ Statements []map[string]string }
	content, err := client.ReadAll(f.As(at.Code, demo.Head).DownloadCountryStatements(ctx, month))
	err = errors.Join(err, json.Unmarshal(content, &file))
	largest := 0
	for _, s := range file.Statements {
		text, failed := json.Marshal(s)
		largest, err = max(largest, len(text)), errors.Join(err, failed)
	}
	return finding{"the largest statement, signed", float64(largest) / 1024, "KiB", ""}, err
}

// bytesOfOneFetch counts both ways. The reader is stopped meanwhile, so that the handshake counts, and so
// does whatever else a node asks at its start.
func (f *Fleet) bytesOfOneFetch(ctx context.Context, sign func() error) (float64, error) {
	signer, reader := f.State.Nodes[0], f.State.Nodes[1]
	if err := f.Processes[reader.Code].Stop(); err != nil {
		return 0, err
	}
	if err := sign(); err != nil {
		return 0, err
	}
	before, err := f.Scrape(ctx, signer.Code)
	if err != nil {
		return 0, err
	}
	if err := f.Start(ctx, reader); err != nil {
		return 0, err
	}
	if err := f.waitForSameCountry(ctx); err != nil {
		return 0, err
	}
	after, err := f.Scrape(ctx, signer.Code)
	bytes := 0.0
	for _, direction := range []string{"in", "out"} {
		name := `serasi_port_bytes_total{direction="` + direction + `",protocol="h2"}`
		bytes += after[name] - before[name]
	}
	if err == nil && bytes == 0 {
		err = errors.New("the nodes count no bytes")
	}
	return bytes, err
}

// dayOnTheLine reckons a mean day. A node compares four times and is asked as often. In a month it fetches each
// other's statement and gives its own to each, and one balai in five corrects.
func dayOnTheLine(fetch float64, balai int) []finding {
	times := 2 * (4 + 1.2*float64(balai-1)/30)
	return []finding{
		{"one fetch with its handshake, both ways", fetch / 1000, "kB", ""},
		{"a mean day of one node, both ways, without gossip", times * fetch / 1000, "kB", fmt.Sprintf("%.1f fetches", times)},
	}
}
