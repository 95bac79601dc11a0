// Command otherday runs a command with a fake date: every Go program that it builds reads a shifted clock. A
// test or a program that depends on the calendar fails here before it fails on that day.
//
//	go run ./cmd/tools/otherday 2028-02-29 go test ./node/cases/caseload
//	go run ./cmd/tools/otherday 2026-12-31T23:50+07:00 go test ./node/cases/caseload
//
// A day alone means ten in the morning in Jakarta. Nothing that is installed is
// touched: a changed time.Now is laid over the standard library by -overlay. What
// it costs to compile is paid once for all days. Files and other programs, such as
// a browser, keep the true date.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

func main() {
	err := run(os.Args[1:], os.Stdout)
	var ended *exec.ExitError
	if errors.As(err, &ended) {
		os.Exit(ended.ExitCode())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "otherday:", err)
		os.Exit(2)
	}
}

func run(args []string, out io.Writer) error {
	if len(args) < 2 {
		return errors.New("say a day and a command, as in: otherday 2028-02-29 go test ./node/cases/caseload")
	}
	day, err := moment(args[0])
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "otherday-")
	if err != nil {
		return err
	}
	overlay, err := lay(dir)
	if err == nil {
		moved, _ := strconv.ParseInt(os.Getenv(shiftName), 10, 64) // the clock that is read here may be another day's, too
		cmd := exec.Command(args[1], args[2:]...)
		cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, out, os.Stderr
		cmd.Env = append(os.Environ(),
			shiftName+"="+strconv.FormatInt(moved+int64(time.Until(day)/time.Second)+1, 10),
			"GOFLAGS="+strings.TrimSpace(os.Getenv("GOFLAGS")+" -count=1 '-overlay="+overlay+"'")) // go's cache of results does not know the day
		err = cmd.Run()
	}
	return errors.Join(err, os.RemoveAll(dir))
}

// moment reads the day, or the minute, that a command is to begin at.
func moment(s string) (time.Time, error) {
	if t, err := time.Parse("2006-01-02T15:04Z07:00", s); err == nil {
		return t, nil
	}
	t, err := time.ParseInLocation("2006-01-02 15", s+" 10", time.FixedZone("WIB", 7*60*60))
	if err != nil {
		return t, fmt.Errorf("%q is neither a day such as 2028-02-29 nor a minute such as 2026-12-31T23:50+07:00", s)
	}
	return t, nil
}

// shiftName is the variable with the seconds by which the clock is moved.
const shiftName = "OTHERDAY_SHIFT"

// The line of time.Now that reads the clock, and what follows it here. The clock of
// a testing/synctest bubble has no monotonic reading, and is left alone.
const (
	reads = "func Now() Time {\n\tsec, nsec, mono := runtimeNow()\n"
	moves = "\tif mono != 0 {\n\t\tsec += otherDay\n\t}\n"
	shift = `package time

import "syscall"

var otherDay = func() (n int64) {
	s, _ := syscall.Getenv("` + shiftName + `")
	sign := int64(1)
	for _, c := range []byte(s) {
		if c == '-' {
			sign = -1
			continue
		}
		n = n*10 + int64(c-'0')
	}
	return sign * n
}()
`
)

// lay writes the changed files of package time into dir, and returns the file that
// tells go of them.
func lay(dir string) (string, error) {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return "", fmt.Errorf("find the source of go: %w", err)
	}
	src := filepath.Join(strings.TrimSpace(string(root)), "src", "time")
	was, err := os.ReadFile(filepath.Join(src, "time.go"))
	if err != nil {
		return "", err
	}
	now := strings.Replace(string(was), reads, reads+moves, 1)
	if now == string(was) {
		return "", errors.New("time.Now of this go is written differently; adapt cmd/tools/otherday to it")
	}
	replace := map[string]string{}
	for name, text := range map[string]string{"time.go": now, "otherday.go": shift} {
		replace[filepath.Join(src, name)] = filepath.Join(dir, name)
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			return "", err
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(dir, "overlay.json")
	return overlay, os.WriteFile(overlay, text, 0o600)
}
