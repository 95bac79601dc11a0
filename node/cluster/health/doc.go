// Package health evaluates the checks that serasi doctor and the monitoring page show, such as a full disk or a late
// backup. The features report facts; the engine judges them by a table of checks, finds the root causes, and remembers
// when each began. Pages, command line, /healthz and metrics all show the same checkup.
//
// A checkup also has the readiness list. A fault is reported when there is evidence of it; an item of that
// list is open until there is evidence for it. "Everything works" needs both: no fault, and no open item.
//
// A node signs a Statement of its checkup for all others. A Watcher joins those of all members with what
// this node hears of them into a ClusterHealth, and records an EventLog, from which their Days derive.
// A ServerPlan says when a server is off on purpose, which is no fault.
//
// It knows numbers and short fixed words only. Nothing in it names a person, a case or a
// handoff; the code of a balai is the finest detail. It asks no room and reads no clock:
// node hands it the facts of a moment.
package health

//go:generate go test -run ^Test(Health|Metrics)PageIsCurrent$ . -update
