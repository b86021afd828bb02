// What Flux's kustomize-controller does with manifests: applies those on standard input, in stages, and prints as JSON
// what became of each object ("created", "configured", "unchanged").
// Usage: flux KUBECONFIG [force]
package main

import (
	"context"
	"encoding/json"
	"log"
	"os"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/normalize"
	"github.com/fluxcd/pkg/ssa/utils"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func main() {
	options := ssa.DefaultApplyOptions()
	options.Force = len(os.Args) > 2 && os.Args[2] == "force"
	options.ForceSelector = map[string]string{"kustomize.toolkit.fluxcd.io/force": "enabled"}
	actions, err := apply(os.Args[1], options)
	if err != nil {
		log.Fatal(err)
	}
	if err := json.NewEncoder(os.Stdout).Encode(actions); err != nil {
		log.Fatal(err)
	}
}

func apply(kubeconfig string, options ssa.ApplyOptions) (map[string]string, error) {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return nil, err
	}
	config.QPS = -1 // no limit
	cluster, err := client.New(config, client.Options{})
	if err != nil {
		return nil, err
	}
	objects, err := utils.ReadObjects(os.Stdin)
	if err != nil {
		return nil, err
	}
	if err := normalize.UnstructuredList(objects); err != nil {
		return nil, err
	}
	owner := ssa.Owner{Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"}
	manager := ssa.NewResourceManager(cluster, polling.NewStatusPoller(cluster, cluster.RESTMapper(), polling.Options{}), owner)
	manager.SetOwnerLabels(objects, "tempo", "flux-system")
	changes, err := manager.ApplyAllStaged(context.Background(), objects, options)
	if err != nil {
		return nil, err
	}
	actions := map[string]string{}
	for _, entry := range changes.Entries {
		actions[entry.Subject] = string(entry.Action)
	}
	return actions, nil
}
