package main

import (
	"encoding/json"
	"io"
	"os"
	"path"
	"strings"
	"time"

	"github.com/prometheus/procfs"
)

const (
	interval       = time.Second
	ticksPerSecond = 100 // of the times in /proc, on every kind of Linux
)

// A sample is the processor time that a package's test program has used since its last sample.
// It shares Time and Package with the events of go test -json, so that both can be sorted into one list.
type sample struct {
	Time    time.Time
	Package string
	Seconds float64
}

// A processTree lists the processes by their parent.
type processTree map[int][]procfs.ProcStat

func readProcesses() (processTree, error) {
	all, err := procfs.AllProcs()
	if err != nil {
		return nil, err
	}
	tree := processTree{}
	for _, process := range all {
		if stat, err := process.Stat(); err == nil { // it may have ended meanwhile
			tree[stat.PPID] = append(tree[stat.PPID], stat)
		}
	}
	return tree, nil
}

// ticks counts the time of a process, of its ended children, and of those that still run.
func (tree processTree) ticks(process procfs.ProcStat) int {
	sum := int(process.UTime+process.STime) + process.CUTime + process.CSTime
	for _, child := range tree[process.PID] {
		sum += tree.ticks(child)
	}
	return sum
}

// testPrograms finds the topmost test programs below a process.
func (tree processTree) testPrograms(parent int) (found []procfs.ProcStat) {
	for _, child := range tree[parent] {
		if isTestProgram(child.PID) {
			found = append(found, child)
		} else {
			found = append(found, tree.testPrograms(child.PID)...)
		}
	}
	return found
}

func isTestProgram(pid int) bool {
	process, err := procfs.NewProc(pid)
	if err != nil {
		return false
	}
	program, err := process.Executable()
	return err == nil && strings.HasSuffix(program, ".test")
}

// packageOf names a test program's package by the folder that go test gave it, since a test may change its own.
// It is empty if the program has ended.
func packageOf(pid int, root string) string {
	process, err := procfs.NewProc(pid)
	if err != nil {
		return ""
	}
	environment, _ := process.Environ() // empty after an error
	for _, variable := range environment {
		if inModule, found := strings.CutPrefix(variable, "PWD="+root); found {
			return path.Join("serasi", inModule)
		}
	}
	return ""
}

// A recorder remembers the test programs that ran at its last look.
type recorder struct {
	out      *json.Encoder
	root     string // the module's folder
	programs map[int]program
}

type program struct {
	pkg   string
	ticks int
}

// record writes the samples of the test programs below a process, until that process has ended.
func record(out io.Writer, pid int) error {
	root, err := os.Getwd()
	if err != nil {
		return err
	}
	r := recorder{out: json.NewEncoder(out), root: root}
	for range time.Tick(interval) {
		if _, err := procfs.NewProc(pid); err != nil {
			break
		}
		if err := r.look(pid); err != nil {
			return err
		}
	}
	return nil
}

func (r *recorder) look(parent int) error {
	tree, err := readProcesses()
	if err != nil {
		return err
	}
	running := map[int]program{}
	for _, process := range tree.testPrograms(parent) {
		before, isKnown := r.programs[process.PID]
		if !isKnown {
			before.pkg = packageOf(process.PID, r.root)
		}
		ticks := tree.ticks(process)
		running[process.PID] = program{before.pkg, ticks}
		if ticks <= before.ticks { // it falls when a process that outlived its parent leaves the tree
			continue
		}
		if err := r.out.Encode(sample{time.Now(), before.pkg, float64(ticks-before.ticks) / ticksPerSecond}); err != nil {
			return err
		}
	}
	r.programs = running
	return nil
}
