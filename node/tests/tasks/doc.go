// Package tasks checks that the button of every kind of task ends it. Its test plays the stories in
// testdata on whole nodes, over HTTP.
//
// The stories in testdata/slips check that doing and undoing equals nothing: see slips_test.go and builton_test.go.
//
// Each file has its own federation of SRK and MGL. The lines before the first "== title" prepare it. A story is
// played twice. If it uses $case, it is also played after a handover and for a person who has come back.
//
// These steps do a task as a user would:
//
//	worker: task KIND     press its button on Hari ini, and then each page's main button until the list returns
//	worker: next          the same for Berikutnya of $case
//	  press TEXT a=b      first send the form whose address, first field or name=value ends in TEXT; "main" is the main button
//	  open TEXT           follow a link whose address ends in TEXT
//	  shows a=b           check that the page has filled a field in
//	  any other step      somebody else does the rest, so the list need not return
//
// Empty required fields get the first possible answer. In a value, + stands for a space. These steps raise tasks:
//
//	head@MGL: POST /path {json} -> name=field.0.id state==open   a REST call; keeps $name, waits for a state
//	head: POST /path@/other                                      with the version that /other has, or @1, @2
//	worker: page /path a=b                                       posts a form
//	store {"table":…,"owner":…,"id":…,"set":{…}}                 changes a row, as a fault or an older release would
//	store {"table":…,"id":…,"rows":[…]}                          replaces a row that is a list
//	once STEP, again STEP                                        not the second time; only then
//
// The remaining steps are the keys of commands in steps_test.go. $today, $day+3, $now, $month, $n, $id, $name
// and each login are variables.
package tasks
