package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/office/caselist"
)

// The same question for both systems. A case without a disability has the empty string.
const (
	listFilter = "status=open&disability=*&age=18..59&by=regency&by=sex"
	listSQL    = `SELECT regency, sex, count(*) FROM cases WHERE status = 'open' AND disability <> ''
AND born <= date '%[1]s' - interval '18 years' AND born > date '%[1]s' - interval '60 years' GROUP BY regency, sex;
`
	listRounds = 200
)

type listedPerson struct {
	person
	regency, disability string
}

func inventListedPeople(n int) (people []listedPerson) {
	random := rand.New(rand.NewPCG(1, 1))
	disabilities := []string{"", "", "", "", "fisik", "intelektual", "mental", "sensorik"}
	for _, p := range inventPeople(n) {
		people = append(people, listedPerson{p, fmt.Sprintf("33.%02d", 1+random.IntN(29)), disabilities[random.IntN(len(disabilities))]})
	}
	return people
}

func (p listedPerson) intake() domain.Intake {
	in := intakeOf(p.person)
	in.Ragam = strings.Fields(p.disability)
	in.Claims = append(in.Claims, domain.IdentityDetail{Kind: domain.DetailRegion, Value: p.regency, Standing: domain.Stated})
	return in
}

// List measures three filters and a count by two attributes, with its access checks and its durable audit line.
// If postgres is a connection for psql, that server answers the same question on the same data, and must agree.
func (b Bench) List(ctx context.Context, n int, postgres string) error {
	people := inventListedPeople(n)
	return b.inScratch(func(dir string) (err error) {
		if err := fillWithListed(ctx, dir, people); err != nil {
			return err
		}
		cases, f, err := openCases(dir, search.New())
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, f.Close()) }()
		indexes, err := indexesOf(f, cases, search.New())
		if err != nil {
			return err
		}
		if _, err := indexes.BeginLoad()(ctx); err != nil {
			return err
		}
		count, err := b.countList(ctx, indexes.Lists)
		if err != nil {
			return err
		}
		if err := b.pageLists(ctx, f.DB, indexes.Lists); err != nil || postgres == "" {
			return err
		}
		return b.countInPostgres(ctx, postgres, postgresScript(people, domain.DayOf(f.Clock().In(f.Zone))), count)
	})
}

// fillWithListed closes the folder, so that the store does not write these cases to node.db during the measurement.
func fillWithListed(ctx context.Context, dir string, people []listedPerson) error {
	cases, f, err := openCases(dir, search.New())
	if err != nil {
		return err
	}
	workers := make([]domain.Actor, 100)
	for i := range workers {
		workers[i] = newWorker()
	}
	err = inParallel(len(people), func(i int) error {
		_, _, _, err := cases.Open(ctx, workers[i%len(workers)], people[i].intake())
		return err
	})
	return errors.Join(err, f.Close())
}

func (b Bench) countList(ctx context.Context, lists *caselist.Service) (count caselist.CaseCount, err error) {
	head := newWorker()
	head.Roles = []domain.Role{domain.Head}
	q, err := caselist.Parse(listFilter)
	var took []time.Duration
	for err == nil && len(took) < listRounds {
		began := time.Now()
		count, err = lists.Count(ctx, head, q, domain.English)
		took = append(took, time.Since(began))
	}
	if err == nil {
		b.Out(listFigure("filter and count", took, count.Scope.Total))
	}
	return count, err
}

func listFigure(name string, took []time.Duration, matches int) Figure {
	var whole time.Duration
	for _, one := range took {
		whole += one
	}
	slices.Sort(took)
	f := figure(name, 1, took, whole)
	f.Note = fmt.Sprintf("p95 %s; %d matches", took[len(took)*95/100].Round(10*time.Microsecond), matches)
	return f
}

func postgresScript(people []listedPerson, today domain.Day) string {
	var script strings.Builder
	script.WriteString(`SET temp_buffers = '256MB';
CREATE TEMPORARY TABLE cases (status text, disability text, born date, regency text, sex text);
COPY cases FROM STDIN;
`)
	for _, p := range people {
		fmt.Fprintf(&script, "open\t%s\t%s-12-31\t%s\t%s\n", p.disability, p.year, p.regency, p.sex)
	}
	script.WriteString(`\.
CREATE INDEX ON cases (status, born) INCLUDE (regency, sex) WHERE disability <> '';
VACUUM ANALYZE cases;
\timing on
`)
	script.WriteString(strings.Repeat(fmt.Sprintf(listSQL, today), listRounds))
	return script.String()
}

var psqlTiming = regexp.MustCompile(`Time: ([\d.]+) ms`)

func (b Bench) countInPostgres(ctx context.Context, connection, script string, ours caselist.CaseCount) error {
	psql := exec.CommandContext(ctx, "psql", "-XqAt", "--set=ON_ERROR_STOP=1", "--dbname="+connection)
	psql.Stdin, psql.Env = strings.NewReader(script), append(os.Environ(), "LC_ALL=C")
	output, err := psql.CombinedOutput()
	if err != nil {
		return fmt.Errorf("psql: %w: %.300s", err, output)
	}
	text := string(output)
	for _, row := range ours.Rows {
		for i, cell := range row.Cells {
			line := row.Group.Value + "|" + ours.Columns[i].Group.Value + "|" + strconv.Itoa(cell.People) + "\n"
			if cell.People > 0 && !strings.Contains(text, line) {
				return fmt.Errorf("the count of PostgreSQL lacks %q", line)
			}
		}
	}
	var took []time.Duration
	for _, found := range psqlTiming.FindAllStringSubmatch(text, -1) {
		if one, err := time.ParseDuration(found[1] + "ms"); err == nil {
			took = append(took, one)
		}
	}
	if len(took) != listRounds {
		return fmt.Errorf("psql timed %d of %d queries", len(took), listRounds)
	}
	b.Out(listFigure("the same in PostgreSQL", took, ours.Scope.Total))
	return nil
}
