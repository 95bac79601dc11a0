package health

import (
	"fmt"
	"strings"
)

var formerFolderCheck = check{
	code:     "former.outside",
	severity: Mild,
	known:    func(f Facts) bool { return f.Machine != nil },
	impact:   "Erased people may still be in that folder, and in its backups.",
	step:     "Move it into the folder set-aside of the data folder. The head then gets a task to destroy it.",
	find: func(f Facts, _ *History) []observation {
		paths := f.Machine.FormerFolders
		evidence := fmt.Sprintf("the node cannot delete %s", strings.Join(paths, ", "))
		return observationIf(len(paths) > 0, "Erasures do not reach a former data folder", evidence)
	},
}
