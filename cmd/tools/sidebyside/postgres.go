//go:build linux

package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// debianPostgres matches the servers that Debian and Ubuntu keep outside PATH.
var debianPostgres = "/usr/lib/postgresql/[1-9][0-9]/bin/postgres"

// findPostgres returns the server, which has its tools beside it.
func findPostgres() (string, error) {
	program, err := lookUp("postgres")
	if installed, _ := filepath.Glob(debianPostgres); err != nil && len(installed) > 0 {
		program, err = slices.Max(installed), nil
	}
	if err != nil {
		return "", err
	}
	if program, err = filepath.EvalSymlinks(program); err != nil {
		return "", err
	}
	for _, tool := range []string{"initdb", "psql", "pgbench"} {
		if _, err := exec.LookPath(filepath.Join(filepath.Dir(program), tool)); err != nil {
			return "", missing(tool)
		}
	}
	return program, nil
}

// postgres is a running server of our own.
type postgres struct {
	*servers
	bin string
	env []string // leads psql and pgbench to this server
}

func (s *session) startPostgres(ctx context.Context, program string) (*postgres, error) {
	addresses, err := freeAddresses(1)
	if err != nil {
		return nil, err
	}
	host, port, err := net.SplitHostPort(addresses[0])
	if err != nil {
		return nil, err
	}
	// Without a password, every user of this machine could run commands through the server.
	password := rand.Text()
	dir, owner, err := makePostgresFolder(s.dir, password)
	if err != nil {
		return nil, err
	}
	bin := filepath.Dir(program)
	// With SCRAM, connecting many clients would use up most of pgbench's time.
	initdb := command(ctx, nil, filepath.Join(bin, "initdb"), "--pgdata=data", "--username=bench", "--pwfile=password",
		"--auth=md5", "--encoding=UTF8", "--locale=C")
	initdb.Dir, initdb.SysProcAttr.Credential = dir, owner
	if _, err := output(initdb); err != nil {
		return nil, fmt.Errorf("in %s, which the server's user must be able to reach: %w", dir, err)
	}
	pg := &postgres{servers: newServers(ctx), bin: bin, env: []string{
		"PATH=" + bin, "PGHOST=" + host, "PGPORT=" + port, "PGUSER=bench", "PGPASSWORD=" + password, "PGDATABASE=postgres",
	}}
	server := command(pg.ctx, nil, program, "-D", "data", "-h", host, "-p", port, "--unix_socket_directories=",
		"--fsync=on", "--synchronous_commit=on", "--shared_buffers=512MB", "--max_wal_size=4GB",
		"--max_connections="+strconv.Itoa(slices.Max(s.clientsOr(64))+20))
	server.Dir, server.SysProcAttr.Credential = dir, owner
	// On SIGQUIT the server ends its children, which have left its process group, and frees its shared memory.
	server.SysProcAttr.Pdeathsig = syscall.SIGQUIT
	server.Cancel = func() error { return server.Process.Signal(syscall.SIGQUIT) }
	err = pg.start(server)
	if err == nil {
		err = pg.await(func(ctx context.Context) error { return pg.execute(ctx, "SELECT 1") })
	}
	if err != nil {
		pg.stop()
		return nil, err
	}
	return pg, nil
}

// makePostgresFolder also returns the user for the server: nobody in place of root, whom PostgreSQL refuses, or else nil.
func makePostgresFolder(in, password string) (dir string, owner *syscall.Credential, err error) {
	dir, err = os.MkdirTemp(in, "postgres-")
	if err != nil {
		return "", nil, err
	}
	file := filepath.Join(dir, "password")
	if err := os.WriteFile(file, []byte(password), 0o600); err != nil || os.Geteuid() != 0 {
		return dir, nil, err
	}
	nobody, err := user.Lookup("nobody")
	if err != nil {
		return "", nil, err
	}
	owner = new(syscall.Credential)
	if _, err := fmt.Sscan(nobody.Uid+" "+nobody.Gid, &owner.Uid, &owner.Gid); err != nil {
		return "", nil, err
	}
	for _, path := range []string{file, dir} {
		if err := os.Chown(path, int(owner.Uid), int(owner.Gid)); err != nil {
			return "", nil, err
		}
	}
	return dir, owner, nil
}

func (pg *postgres) execute(ctx context.Context, script string) error {
	psql := command(ctx, pg.env, filepath.Join(pg.bin, "psql"), "-Xq", "--set=ON_ERROR_STOP=1", "--set=intake="+intake)
	psql.Stdin = strings.NewReader(script)
	_, err := output(psql)
	return err
}

// intake has what serasi bench cases enters for a person.
const intake = `{"claims":[{"kind":"sex","value":"P","standing":"stated"},` +
	`{"kind":"name","value":"Siti Nur Rahmawati","standing":"stated","source":"PM"},` +
	`{"kind":"born","value":"1987","standing":"estimated"}],` +
	`"mode":"SEP","cluster":"disabilitas","ppks":["09"],"ragam":["fisik"],"urgency":"normal","basis":"consent",` +
	`"source":"datang sendiri","need":"Kursi roda dan fisioterapi setelah kecelakaan kerja."}`

// createCases makes a table with as many cases as serasi bench cases begins with, and the indexes to find them.
const createCases = `
CREATE TABLE cases (
	id uuid PRIMARY KEY DEFAULT gen_random_uuid(), number bigserial UNIQUE, name text NOT NULL,
	status text NOT NULL DEFAULT 'open', created timestamptz NOT NULL DEFAULT now(), intake jsonb NOT NULL);
CREATE INDEX ON cases (lower(name));
CREATE INDEX ON cases (status);
CREATE INDEX ON cases (created);
INSERT INTO cases (name, intake) SELECT 'Siti ' || n * 49999, :'intake' FROM generate_series(1, 20000) n;
VACUUM ANALYZE cases;
`

const insertCase = `\set n random(1, 1000000000)
INSERT INTO cases (name, intake) VALUES ('Siti ' || :n, :intake);
`

// dropCases leaves the server nothing to write or to vacuum during the other side's turn.
const dropCases = "DROP TABLE cases; CHECKPOINT;"

// insert gives each number of clients a new table, as serasi bench cases gives each a new balai.
func (pg *postgres) insert(ctx context.Context, clients []int, seconds int) ([]figure, error) {
	var figures []figure
	for _, n := range clients {
		if err := pg.execute(ctx, createCases); err != nil {
			return nil, err
		}
		pgbench := command(ctx, pg.env, filepath.Join(pg.bin, "pgbench"), "--no-vacuum", "--protocol=prepared", "--file=-",
			"--define=intake="+intake, "--time="+strconv.Itoa(seconds),
			"--client="+strconv.Itoa(n), "--jobs="+strconv.Itoa(min(n, runtime.NumCPU())))
		pgbench.Stdin = strings.NewReader(insertCase)
		report, err := output(pgbench)
		if err != nil {
			return nil, err
		}
		perSecond, err := parsePgbench(report)
		if err != nil {
			return nil, err
		}
		figures = append(figures, figure{PerSecond: perSecond})
		if err := pg.execute(ctx, dropCases); err != nil {
			return nil, err
		}
	}
	return figures, nil
}

// Version 14 changed the words.
var pgbenchRate = regexp.MustCompile(`(?m)^tps = ([\d.]+) \((?:without initial connection time|excluding connections establishing)\)`)

func parsePgbench(report string) (float64, error) {
	found := pgbenchRate.FindStringSubmatch(report)
	if found == nil {
		return 0, fmt.Errorf("pgbench printed no rate: %.500s", report)
	}
	perSecond, err := strconv.ParseFloat(found[1], 64)
	if err != nil {
		return 0, err
	}
	if perSecond == 0 {
		return 0, errors.New("PostgreSQL finished no insert in its time")
	}
	return perSecond, nil
}
