// cAdvisor's collectors and its /metrics endpoint, without the web UI and the REST API.
// Upstream's main package is in a separate module that the Go proxy does not serve.
package main

import (
	"flag"
	"log"
	"net/http"
	"strings"
	"time"

	"github.com/google/cadvisor/cache/memory"
	"github.com/google/cadvisor/container"
	_ "github.com/google/cadvisor/container/docker/install"
	v2 "github.com/google/cadvisor/info/v2"
	"github.com/google/cadvisor/manager"
	"github.com/google/cadvisor/metrics"
	"github.com/google/cadvisor/utils/sysfs"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"k8s.io/utils/clock"
)

func main() {
	enabled := container.MetricSet{}
	flag.Var(&enabled, "enable_metrics", "metrics to collect")
	allLabels := flag.Bool("store_container_labels", true, "export all container labels")
	someLabels := flag.String("whitelisted_container_labels", "", "container labels to export")
	flag.Parse()

	containers, err := manager.New(memory.New(2*time.Minute, nil), sysfs.NewRealSysFs(),
		manager.HousekeepingConfigFlags, enabled, http.DefaultClient, []string{""}, nil, "", 0)
	if err == nil {
		err = containers.Start()
	}
	if err != nil {
		log.Fatal(err)
	}

	labels := metrics.DefaultContainerLabels
	if !*allLabels {
		labels = metrics.BaseContainerLabels(strings.Split(*someLabels, ","))
	}
	latest := v2.RequestOptions{IdType: v2.TypeName, Count: 1, Recursive: true}
	registry := prometheus.NewRegistry()
	registry.MustRegister(metrics.NewPrometheusCollector(containers, labels, enabled, clock.RealClock{}, latest))
	http.Handle("/metrics", promhttp.HandlerFor(registry, promhttp.HandlerOpts{ErrorHandling: promhttp.ContinueOnError}))
	http.HandleFunc("/healthz", func(http.ResponseWriter, *http.Request) {})
	log.Fatal(http.ListenAndServe(":8080", nil))
}
